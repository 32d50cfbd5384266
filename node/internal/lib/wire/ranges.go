package wire

import (
	"bufio"
	"context"
	"errors"
	"fmt"
	"io"
	"net/http"
)

// partSize is a little more than one sealed chunk, which holds the words of nearly every message.
const partSize = 65 << 10

// BodyInParts fetches only as much of a sealed body as is read. Closing the result of Body early would cost the
// connection, and all that the portal had already sent.
func (c *Client) BodyInParts(ctx context.Context, head Head) io.Reader {
	url := fmt.Sprintf("https://%s%s/%d", c.Address, PathMessages, head.Seq)
	return bufio.NewReaderSize(io.NewSectionReader(remoteBody{ctx, c, url}, 0, head.Size), partSize)
}

// remoteBody reads a body at the portal with one range request for each read.
type remoteBody struct {
	ctx    context.Context
	client *Client
	url    string
}

// ReadAt implements io.ReaderAt.
func (b remoteBody) ReadAt(p []byte, offset int64) (int, error) {
	r, err := http.NewRequestWithContext(b.ctx, http.MethodGet, b.url, nil)
	if err != nil {
		return 0, err
	}
	r.Header.Set("Range", fmt.Sprintf("bytes=%d-%d", offset, offset+int64(len(p))-1))
	answer, err := b.client.send(r)
	if err != nil {
		return 0, err
	}
	n, err := io.ReadFull(answer.Body, p)
	return n, errors.Join(err, answer.Body.Close())
}
