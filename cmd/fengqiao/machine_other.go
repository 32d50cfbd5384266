//go:build !linux

package main

import (
	"context"
)

func inspectMachine(context.Context, string, bool) (computer, error) {
	return computer{}, errorf("正式使用只支持 Linux", "only Linux is supported for real work")
}
