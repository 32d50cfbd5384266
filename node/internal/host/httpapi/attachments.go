package httpapi

import (
	"encoding/hex"
	"io"
	"net/http"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/api"
	"github.com/fengqiao/fengqiao/node/internal/core/files"
	"github.com/fengqiao/fengqiao/node/internal/core/route"
	"github.com/fengqiao/fengqiao/node/internal/lib/errs"
)

func (s *Server) attachmentRoutes() []route.Route {
	return []route.Route{
		route.New(route.Route{Right: route.Matters, Method: route.Put, Path: "/records/:id/files", ID: "attachFile",
			Repeat: route.Operation, Accepts: "application/octet-stream", Limit: files.MaxFile,
			Query:   []route.Param{{Name: "name", Kind: route.Text, Max: 400}, {Name: "document", Kind: route.Text, Max: 64}},
			Summary: "Attach a file (raw body)"},
			rawHandler(attachFile)),
		route.New(route.Route{Right: route.Matters, Method: route.Get, Path: "/records/:id/files/:hash", ID: "getFile",
			Answers: "application/octet-stream", Query: []route.Param{{Name: "original", Kind: route.Boolean}},
			Summary: "Read an attachment; logged. Pictures and videos come without place, time and camera, unless the original is asked for"},
			rawHandler(getFile)),
		route.New(route.Route{Right: route.Matters, Method: route.Post, Path: "/records/:id/files/:hash/lost", ID: "declareFileLost",
			Repeat: route.Harmless, Summary: "Say that an attachment, which no box has any more, will never be had again"},
			s.declareFileLost),
	}
}

func attachFile(c *call) error {
	id, err := c.routeCall().Record()
	if err != nil {
		return err
	}
	if c.Request.ContentLength > files.MaxFile {
		return c.tooLarge()
	}
	_, err = c.server.box.Matters.Attach(c.ctx(), c.caller, id, files.Upload{Name: c.Query("name"), Document: c.Query("document"),
		Media: c.GetHeader("Content-Type"), Body: io.LimitReader(c.Request.Body, files.MaxFile+1)})
	if err != nil {
		return err
	}
	view, err := c.server.box.Features.Duty.ViewAfter(c.caller, id)
	if err != nil {
		return err
	}
	c.JSON(http.StatusOK, view)
	return nil
}

// attachmentInPath returns the record and the hash of the attachment that the path names.
func attachmentInPath(c *route.Call) (id envelope.RecordID, hash envelope.Hash, err error) {
	if id, err = c.Record(); err != nil {
		return id, hash, err
	}
	b, err := hex.DecodeString(c.Param("hash"))
	if err != nil || len(b) != len(hash) {
		return id, hash, errs.ErrNotFound
	}
	return id, envelope.Hash(b), nil
}

func (s *Server) declareFileLost(c *route.Call, _ route.None) (api.Record, error) {
	id, hash, err := attachmentInPath(c)
	if err == nil {
		err = s.box.Matters.DeclareFileLost(c.Context, c.Caller, id, hash)
	}
	if err != nil {
		return api.Record{}, err
	}
	return s.box.Features.Duty.ViewAfter(c.Caller, id)
}

func getFile(c *call) error {
	id, hash, err := attachmentInPath(c.routeCall())
	if err != nil {
		return err
	}
	f, err := c.server.box.Files.Download(c.caller, id, hash, c.Query("original") == "true")
	if err != nil {
		return err
	}
	defer f.Body.Close()
	// Never shown in place: a file from outside must not act as a page.
	c.DataFromReader(http.StatusOK, f.Size, f.Media, f.Body, map[string]string{
		"Content-Disposition": "attachment; filename*=UTF-8''" + escape(f.Name), "Cache-Control": "no-store"})
	return nil
}
