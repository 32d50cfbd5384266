package scan

import (
	"bufio"
	"bytes"
	"encoding/gob"
	"image"
	"image/jpeg"
	"io"
	"math"
	"os"
	"runtime/debug"
	"sync/atomic"
	"time"

	"github.com/fengqiao/fengqiao/node/internal/ocr"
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
	out    *gob.Encoder
	engine *ocr.Engine
	said   atomic.Int64 // how many replies were sent; each begins a new allowance of time
}

func serve(stdin io.Reader, stdout io.Writer) (code int) {
	giveWay()
	in, c := bufio.NewReader(stdin), &child{out: gob.NewEncoder(stdout)}
	if gob.NewDecoder(in).Decode(&c.request) != nil {
		return exitFailed
	}
	for i, size := range c.Sizes {
		c.Sources[i].Data = make([]byte, size)
		if _, err := io.ReadFull(in, c.Sources[i].Data); err != nil {
			return exitFailed
		}
	}
	go func() { // The parent never closes the pipe, so its end means that the parent is gone.
		_ = drain(in)
		os.Exit(exitFailed)
	}()
	go c.watch()
	if c.Sources[0].Media == mediaPDF {
		c.cut(c.Sources[0].Data)
	} else {
		c.eachImage()
	}
	return 0
}

// watch ends the process at a limit. The service's unit forbids setrlimit, and no such limit counts resident memory.
func (c *child) watch() {
	var said int64
	var since time.Duration
	for range time.Tick(5 * time.Millisecond) {
		memory, cpu, err := spent()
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
	if c.out.Encode(r) != nil || r.Failure != "" {
		os.Exit(exitFailed)
	}
	c.said.Add(1)
}

func failedPage(err error) reply { return reply{Page: Page{Problem: problemOf(err)}} }

// eachImage works on the wanted pages of a TIFF, or on sources that are one page each.
func (c *child) eachImage() {
	total := len(c.Sources)
	decode := func(i int) (picture, error) { return decodeImage(c.Sources[i]) }
	if file := c.Sources[0]; file.Media == mediaTIFF {
		pages, err := tiffPages(file.Data)
		if err != nil {
			c.say(reply{Problem: problemOf(err)})
			return
		}
		total, decode = len(pages), func(i int) (picture, error) { return pages[i].decode(file.Data) }
	}
	c.say(reply{Total: total})
	for i := c.From; i < min(total, c.From+c.Count); i++ {
		switch p, err := decode(i); {
		case err != nil:
			c.say(failedPage(err))
		case c.Work == workShow:
			c.say(c.show(p))
		default:
			c.say(c.read(p.upright(readPixels)))
		}
	}
}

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
	return reply{Picture: source{Media: mediaJPEG, Data: out.Bytes()}}
}
