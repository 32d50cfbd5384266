package httpapi

import (
	"net/http"
	"path"
	"slices"
	"strings"

	"github.com/gin-gonic/gin"

	"github.com/fengqiao/fengqiao/ui/manual"
)

// manual serves the manual to everybody, also to those who cannot sign in.
func (s *Server) manual(c *gin.Context) {
	c.Header("Cache-Control", "no-cache")
	lang, name, _ := strings.Cut(strings.Trim(c.Param("path"), "/"), "/")
	switch lang {
	case "":
		c.Redirect(http.StatusFound, path.Join(manual.Root, manual.Preferred(c.GetHeader("Accept-Language"))))
		return
	case "manual.css":
		c.Data(http.StatusOK, "text/css; charset=utf-8", manual.Style)
		return
	}
	body, found := manual.Page(lang, name)
	media := "text/html; charset=utf-8"
	switch {
	case lang == "pictures":
		body, found = manual.Picture(name)
		media = "image/jpeg"
	case name == "search" && slices.Contains(manual.Languages, lang):
		var err error
		if body, err = manual.Search(lang, c.Query("q")); err != nil {
			s.refuse(c, err)
			return
		}
		found = true
	}
	if !found {
		s.missing(c, http.StatusNotFound)
		return
	}
	c.Data(http.StatusOK, media, body)
}
