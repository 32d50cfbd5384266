package main

import (
	"fmt"

	"github.com/spf13/cobra"

	"github.com/fengqiao/fengqiao/node/unstable/control"
)

// certificateCommand renews the root that the township's computers trust: one is
// prepared while the old one serves, installed everywhere, and then put in force.
func certificateCommand() *cobra.Command {
	c := &cobra.Command{Use: "certificate", Short: "本机的根证书 / the box's own root certificate"}
	for _, tool := range []struct{ use, tool, short string }{
		{"show", "certificate", "现状和指纹 / show the certificate's status and fingerprint"},
		{"renew", "renew-certificate", "备好新的根证书，旧的照常使用 / prepare a new root certificate; the old one stays in use"},
		{"switch", "switch-certificate", "各台电脑都装好后启用新的根证书 / switch to the new root once every device has it"},
	} {
		var dir string
		sub := &cobra.Command{Use: tool.use, Short: tool.short, Args: cobra.NoArgs, RunE: func(c *cobra.Command, _ []string) error {
			return throughDoor(c, dir, func(door *control.Client) error {
				var root control.Certificate
				if err := door.Call(c.Context(), tool.tool, nil, nil, &root); err != nil {
					return err
				}
				_, err := fmt.Fprintf(c.OutOrStdout(), "%s\n/ca.crt  SHA-256 %s\n", root.Text.In(language), root.Fingerprint)
				return err
			})
		}}
		dataFlag(sub, &dir)
		c.AddCommand(sub)
	}
	return c
}
