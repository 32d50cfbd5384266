package main

import (
	"bufio"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"time"

	"github.com/fengqiao/fengqiao/search"
)

// here are the sources of the peers.
const here = "packaging/bench/search/"

// peer is another system, asked line by line.
type peer struct {
	called string
	dir    string
	cmd    *exec.Cmd
	in     io.WriteCloser
	out    *bufio.Scanner
	cost   cost
}

func openPeer(name, dir, records string) (*peer, error) {
	dir, err := filepath.Abs(dir)
	if err != nil {
		return nil, err
	}
	p := &peer{
		called: name,
		dir:    dir,
		cmd:    exec.Command("/usr/bin/python3", here+"peers.py", name, dir, records),
	} // Debian's, which has the libraries
	if name == "lucene" {
		jars, err := lucene()
		if err != nil {
			return nil, err
		}
		p.cmd = exec.Command("java", "-Xmx1g", "-cp", jars, here+"Lucene.java", dir, records)
	}
	p.cmd.Stderr = os.Stderr
	if p.in, err = p.cmd.StdinPipe(); err != nil {
		return nil, err
	}
	out, err := p.cmd.StdoutPipe()
	if err != nil {
		return nil, err
	}
	_, there := os.Stat(dir)
	start := time.Now()
	if err := p.cmd.Start(); err != nil {
		return nil, err
	}
	p.out = bufio.NewScanner(out)
	seconds := 0.0
	if _, err := fmt.Sscanf(p.line(), "ready %f", &seconds); err != nil {
		return nil, errors.Join(fmt.Errorf("%s does not come up", name), p.close())
	}
	if errors.Is(there, fs.ErrNotExist) {
		p.cost = cost{Wall: time.Since(start), Processor: time.Duration(seconds * float64(time.Second))}
	}
	return p, nil
}

// lucene is the class path of Debian's packages.
func lucene() (string, error) {
	var path []string
	for _, part := range []string{"core", "analyzers-common", "facet", "highlighter", "memory", "queries"} {
		found, err := filepath.Glob("/usr/share/java/lucene-" + part + "-8*.jar")
		if err != nil || len(found) == 0 {
			return "", errors.Join(fmt.Errorf("no lucene-%s: apt-get install liblucene8-java default-jdk-headless", part), err)
		}
		path = append(path, found[0])
	}
	return strings.Join(path, ":"), nil
}

func (p *peer) name() string { return p.called }

func (p *peer) used() cost {
	p.cost.Disk, p.cost.Memory = size(p.dir), anonymous(p.cmd.Process.Pid)
	return p.cost
}

func (p *peer) line() string {
	p.out.Scan()
	return p.out.Text()
}

func (p *peer) tell(kind, text string) (string, error) {
	if _, err := fmt.Fprintf(p.in, "%s\t%s\n", kind, strings.Join(strings.Fields(text), " ")); err != nil {
		return "", err
	}
	if !p.out.Scan() {
		return "", fmt.Errorf("%s ended", p.called)
	}
	return p.out.Text(), nil
}

func (p *peer) ask(q question) (taken time.Duration, hits int64, err error) {
	switch q.class { // A peer looks for any of the terms, as it does for a question.
	case "everyday":
		q.class = "question"
	case reworded:
		q.class, q.text = "question", q.text+" "+strings.Join(search.OtherWords(words(q.text), true), " ")
	}
	answer, err := p.tell(q.class, q.text)
	if err == nil {
		_, err = fmt.Sscan(answer, &taken, &hits)
	}
	return taken, hits, err
}

func (p *peer) list(q asked) ([]string, error) {
	answer, err := p.tell("list "+q.kind, q.text)
	return strings.Fields(answer), err
}

func (p *peer) close() error { return errors.Join(p.in.Close(), p.cmd.Wait()) }
