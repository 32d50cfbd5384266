// Program builds a released version of Fengqiao from the git history and prints the path of the binary:
//
//	$(go run ./packaging/released/program de1ca4a5) demo-county --data tmp/level2
package main

import (
	"fmt"
	"os"

	"github.com/fengqiao/fengqiao/packaging/released"
)

func main() {
	if len(os.Args) != 2 {
		fmt.Fprintln(os.Stderr, "usage: program COMMIT")
		os.Exit(2)
	}
	path, err := released.Build(os.Args[1])
	if err != nil {
		fmt.Fprintln(os.Stderr, "program:", err)
		os.Exit(1)
	}
	fmt.Println(path)
}
