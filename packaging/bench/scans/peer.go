package main

import (
	"bytes"
	_ "embed"
	"encoding/json"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
)

//go:embed peer.py
var peerScript string

// peerResult is what onnxruntime made of a page.
type peerResult struct {
	Version             string
	Seconds, Difference float64
}

// compare reads pages by turns with our reader and with onnxruntime, so that both meet the same load of the machine.
// Our time is that of the whole reading; onnxruntime's is that of the two graphs alone, on the very same tensors.
func compare(o options, pages []page) error {
	var ours, theirs, difference float64
	var version string
	for _, p := range pages {
		timed, err := read(o.reader, p.File)
		if err != nil {
			return err
		}
		peer, err := runPeer(o, p)
		if err != nil {
			return err
		}
		ours, theirs, difference, version = ours+timed[0].Seconds, theirs+peer.Seconds, max(difference, peer.Difference), peer.Version
	}
	n := float64(len(pages))
	fmt.Printf("| CPU time beside onnxruntime %s, %d pages | %.2f× (%.2f s and %.2f s a page) | ≤ 1.5× |\n",
		version, len(pages), ours/theirs, ours/n, theirs/n)
	fmt.Printf("| largest difference from a probability of onnxruntime | %.5f | |\n", difference)
	return nil
}

func runPeer(o options, p page) (peer peerResult, err error) {
	dir, err := os.MkdirTemp(o.dir, "tensors")
	if err != nil {
		return peer, err
	}
	defer func() { err = errors.Join(err, os.RemoveAll(dir)) }()
	file := filepath.Join(dir, "page.jpg")
	if err := os.Link(p.File, file); err != nil {
		return peer, err
	}
	traced, err := read(o.reader, "-tensors", file)
	if err != nil {
		return peer, err
	}
	runs, err := json.Marshal(traced[0])
	if err != nil {
		return peer, err
	}
	cmd := exec.Command(o.python, "-c", peerScript, o.weights, file)
	cmd.Stdin, cmd.Stderr, cmd.Env = bytes.NewReader(runs), os.Stderr, append(os.Environ(), "OPENBLAS_NUM_THREADS=1")
	answer, err := cmd.Output()
	if err != nil {
		return peer, fmt.Errorf("%s: %w", o.python, err)
	}
	err = json.Unmarshal(answer, &peer)
	return peer, err
}
