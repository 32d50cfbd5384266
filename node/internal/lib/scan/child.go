package scan

import (
	"bytes"
	"image"
	"image/jpeg"
	"io"
	"math"
	"os"
	"runtime/debug"
	"sync/atomic"
	"time"

	"github.com/fengqiao/fengqiao/node/internal/lib/extract"
	"github.com/fengqiao/fengqiao/node/internal/lib/ocr"
)

// Every program that links this package can be its own child: the product, a test, and a program that embeds a box.
func init() {
	if len(os.Args) == 1 && os.Args[0] == childName {
		os.Exit(serve(os.Stdin, os.Stdout))
	}
}

// child is the process that decodes and reads.
type child struct {
	request
	wire     *wire
	engine   *ocr.Engine
	pdfium   extract.Reader // The process ends instead of closing it.
	said     atomic.Int64   // how many replies were sent; each begins a new allowance of time
	cpu      atomic.Int64   // the processor time at the last look
	turnEnds time.Duration
	over     bool // The turn has ended.
}

func serve(stdin io.Reader, stdout io.Writer) (code int) {
	giveWay()
	c := &child{wire: newWire(stdin, stdout)}
	if c.wire.decoder.Decode(&c.request) != nil {
		return exitFailed
	}
	sources := make([]source, c.Sources)
	for i := range sources {
		if c.wire.get(&sources[i], &sources[i].Data) != nil {
			return exitFailed
		}
	}
	go func() { // The parent never closes the pipe, so its end means that the parent is gone.
		_ = drain(c.wire.in)
		os.Exit(exitFailed)
	}()
	go c.watch()
	if c.Work != workRead {
		c.walk(place{from: c.From}, sources[0].Data)
		return 0
	}
	for _, s := range sources {
		c.begin(place{})
		if p, err := decodeImage(s); err != nil {
			c.say(failedPage(err))
		} else {
			c.say(c.read(p.upright(readPixels)))
		}
	}
	return 0
}

// watch ends the process at a limit. The service's unit forbids setrlimit, and no such limit counts resident memory.
func (c *child) watch() {
	var said int64
	var since time.Duration
	for range time.Tick(5 * time.Millisecond) {
		memory, cpu, err := spent()
		c.cpu.Store(int64(cpu))
		if now := c.said.Load(); now != said {
			said, since = now, cpu
		}
		switch {
		case err != nil:
			os.Exit(exitFailed)
		case memory > c.Limits.Memory:
			os.Exit(exitMemory)
		case cpu-since > c.Limits.PageCPU:
			os.Exit(exitTime)
		}
	}
}

func (c *child) say(r reply) {
	if c.wire.put(&r, &r.Picture.Data) != nil || r.Failure != "" {
		os.Exit(exitFailed)
	}
	c.said.Add(1)
}

func failedPage(err error) reply { return reply{Page: Page{Problem: problemOf(err)}} }

func (c *child) read(img image.Image) reply {
	size := img.Bounds().Size()
	if tooSmall(size.X, size.Y) || isFlat(img) {
		return reply{}
	}
	debug.FreeOSMemory() // Decoding may have taken as much as reading will.
	if c.engine == nil {
		var err error
		if c.engine, err = ocr.Open(); err != nil {
			return reply{Failure: err.Error()}
		}
	}
	page, err := c.engine.Read(img)
	if err != nil {
		return failedPage(err)
	}
	for _, line := range page.Lines {
		for i, at := range line.Spans { // More digits would only take room on the disk.
			line.Spans[i] = float32(math.Round(float64(at)*1000) / 1000)
		}
	}
	return reply{Page: Page{Page: page}}
}

func (c *child) show(p picture) reply {
	p.turns += c.Turns
	return asJPEG(p.upright(showPixels), 70)
}

func asJPEG(img image.Image, quality int) reply {
	var out bytes.Buffer
	if err := jpeg.Encode(&out, img, &jpeg.Options{Quality: quality}); err != nil {
		return failedPage(err)
	}
	return reply{Picture: source{Data: out.Bytes()}}
}
