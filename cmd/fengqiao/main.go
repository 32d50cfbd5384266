// Command fengqiao runs a township's box: server, tools and demo in one
// program. Exit codes: 0 well, 1 failed, 3 damage found, and under
// systemd 4: no box here.
package main

import (
	"context"
	"errors"
	"fmt"
	"log/slog"
	"os"
	"os/signal"
	"runtime/debug"
	"strings"
	"syscall"
	"time"

	"github.com/spf13/cobra"

	"github.com/fengqiao/fengqiao/backup"
	"github.com/fengqiao/fengqiao/node/unstable/control"
	"github.com/fengqiao/fengqiao/node/unstable/demo"
	"github.com/fengqiao/fengqiao/node/unstable/identity"
)

// version is set when a release is built.
var version = "dev"

// installed is the version that "go install" leaves in the program.
func installed() string {
	if info, ok := debug.ReadBuildInfo(); ok && strings.HasPrefix(info.Main.Version, "v") {
		return info.Main.Version
	}
	return version
}

const (
	exitFailed = 1
	exitDamage = 3
	exitNone   = 4 // the unit does not try again
)

func main() {
	time.Local = time.FixedZone("UTC+8", 8*3600) // as on all pages, wherever a machine thinks that it stands
	ctx, stop := signal.NotifyContext(context.Background(), os.Interrupt, syscall.SIGTERM)
	defer stop()
	if version == "dev" {
		version = installed()
	}
	if err := runSuccessor(); err != nil {
		fmt.Fprintln(os.Stderr, "fengqiao:", err)
		os.Exit(exitFailed)
	}
	if err := root(language).ExecuteContext(ctx); err != nil {
		fmt.Fprintln(os.Stderr, "fengqiao:", sentence(err))
		os.Exit(code(err))
	}
}

func root(lang string) *cobra.Command {
	c := &cobra.Command{Use: "fengqiao", Short: "枫桥：乡镇综治中心一体机 / township command centre in one box", Version: version,
		SilenceUsage: true, SilenceErrors: true}
	for _, group := range []struct {
		id, title string
		commands  []*cobra.Command
	}{
		{"box", "本机 / The box", []*cobra.Command{initCommand(), serveCommand(), setupCodeCommand(), sheetCommand(), checkCommand(),
			clockCommand(), certificateCommand(), keyCommand(), userCommand(), upgradeCommand(), windowCommand(), supportCommand()}},
		{"data", "数据 / Data", []*cobra.Command{importCommand(), exportCommand(), backupCommand(), searchCommand(), indexCommand()}},
		{"county", "县级联网 / The county", []*cobra.Command{countyCommand(), joinCommand(), relayCommand(), drillCommand()}},
		{"demo", "演示 / Demo", []*cobra.Command{demoCommand(), demoCountyCommand()}},
	} {
		c.AddGroup(&cobra.Group{ID: group.id, Title: group.title})
		for _, command := range group.commands {
			command.GroupID = group.id
			c.AddCommand(command)
		}
	}
	localize(c, lang)
	return c
}

// dataFlag names the data directory of a command. Where the package is installed
// it is the package's, so that what people are told to type works as it stands.
func dataFlag(c *cobra.Command, dir *string) {
	c.Flags().StringVar(dir, "data", "", "本机的数据目录 / data directory of the box")
	if _, err := os.Stat(packageDir); err == nil {
		*dir = packageDir
		c.Flags().Lookup("data").DefValue = packageDir
		return
	}
	require(c, "data")
}

func require(c *cobra.Command, flags ...string) {
	for _, name := range flags {
		cobra.CheckErr(c.MarkFlagRequired(name))
	}
}

func logger(level string) *slog.Logger {
	var l slog.Level
	if err := l.UnmarshalText([]byte(level)); err != nil {
		l = slog.LevelInfo
	}
	return slog.New(slog.NewTextHandler(os.Stderr, &slog.HandlerOptions{Level: l}))
}

// sentence says an error for a person at the terminal.
func sentence(err error) string {
	var small *backup.RoomError
	var damaged *backup.DamageError
	var lost *identity.KeyError
	switch {
	case errors.As(err, &lost):
		return keySentence(lost)
	case errors.Is(err, backup.ErrKey):
		return pick("密钥不对，打不开这个备份：请核对密钥封存单上的密钥和备份文件", "the key does not open this archive: compare it with the emergency sheet")
	case errors.Is(err, backup.ErrNotEmpty):
		return pick("目录不是空的，为免覆盖数据不予恢复；请换一个新目录", "the directory is not empty; name a new one")
	case errors.As(err, &damaged):
		return say("备份已损坏或不完整，什么也没有恢复：%s", "the archive is damaged, nothing was restored: %s", damaged.Reason)
	case errors.As(err, &small):
		return say("%s 空间不足：需要 %d MiB，剩余 %d MiB", "not enough room in %s: %d MiB needed, %d MiB free",
			small.Dir, small.Need>>20, small.Free>>20)
	case errors.Is(err, demo.ErrOld):
		return half(demo.ErrOld.Error(), language)
	case errors.Is(err, identity.ErrNone):
		return pick("这个目录里没有本机数据，请先执行 init", "no box in this directory, use init first")
	}
	return control.Explain(rewordCobra(err)).In(language)
}

func code(err error) int {
	var damaged *backup.DamageError
	if control.Explain(err).Damage || errors.As(err, &damaged) || errors.Is(err, errDamage) {
		return exitDamage
	}
	if managed() && errors.Is(err, identity.ErrNone) {
		return exitNone
	}
	return exitFailed
}

var errDamage = errorf("发现损坏，见上", "damage was found, see above")
