package handoff

import (
	"archive/zip"
	"bytes"
	"cmp"
	"crypto/sha256"
	"encoding/hex"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"path"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/audit"
	"github.com/fengqiao/fengqiao/node/internal/core/matter"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
	"github.com/fengqiao/fengqiao/node/internal/core/route"
	"github.com/fengqiao/fengqiao/node/internal/lib/errs"
	"github.com/fengqiao/fengqiao/node/internal/lib/printing"
)

// short is how much of a digest people compare.
const short = 16

// member is a file of a package.
type member struct {
	Name   string `json:"name"`
	Bytes  int64  `json:"bytes"`
	SHA256 string `json:"sha256"`
	open   func() (io.ReadCloser, error)
}

// contents are what a machine reads of a package.
type contents struct {
	Format  int      `json:"format"`
	Handoff string   `json:"handoff"`
	Matter  string   `json:"matter"`
	From    string   `json:"from"`
	To      string   `json:"to"`
	Made    string   `json:"made"`
	Files   []member `json:"files"`
}

func held(name string, body []byte) member {
	sum := sha256.Sum256(body)
	return member{name, int64(len(body)), hex.EncodeToString(sum[:]),
		func() (io.ReadCloser, error) { return io.NopCloser(bytes.NewReader(body)), nil }}
}

func (m *member) copyTo(w io.Writer) (int64, error) {
	body, err := m.open()
	if err != nil {
		return 0, err
	}
	n, err := io.Copy(w, body)
	return n, errors.Join(err, body.Close())
}

func (b *Handoffs) pack(c *route.Call, id envelope.RecordID, _ route.None) (route.Stream, error) {
	return b.packWith(c, id, "")
}

func (b *Handoffs) packEncrypted(c *route.Call, id envelope.RecordID, in HandoffPassword) (route.Stream, error) {
	if err := checkPassword(in.Password); err != nil {
		return route.Stream{}, err
	}
	return b.packWith(c, id, in.Password)
}

// packWith reads every attachment twice, so that nothing of it lies open on the disk or whole in
// memory: for its hash, and as it is sent. Without a password the package is not encrypted.
func (b *Handoffs) packWith(c *route.Call, id envelope.RecordID, password string) (out route.Stream, err error) {
	h, r, err := b.open(c.Caller, id)
	if err != nil || h.State != stateSent {
		return out, cmp.Or(err, errs.ErrState)
	}
	shown, err := b.show(c, h)
	if err != nil {
		return out, err
	}
	now := b.integrations.Now()
	all := contents{Format: 1, Handoff: shown.ID, Matter: r.Number, From: b.app.Node.Policy().Name(r.Custodian), To: shown.Office,
		Made: now.Format(time.RFC3339)}
	if all.Files, err = b.members(c, r); err != nil {
		return out, err
	}
	members, digest, err := all.whole(b.app.Directory.StaffName(c.Caller.User), now)
	if err == nil {
		err = b.packed(c, id, digest, password != "")
	}
	plain := func(w io.Writer) error { return write(w, members, now) }
	if password == "" {
		return route.Stream{Name: r.Number + "移送材料.zip", Write: plain}, err
	}
	encrypted := func(w io.Writer) error { return writeEncrypted(w, password, now, plain) }
	return route.Stream{Name: r.Number + "移送材料（加密）.zip", Write: encrypted}, err
}

// members are the dossier, and the attachments as they were taken: they may be evidence.
func (b *Handoffs) members(c *route.Call, r *domain.Record) ([]member, error) {
	dossier, err := b.papers.Dossier(c.Context, c.Caller, r.ID)
	if err != nil {
		return nil, err
	}
	attached, err := b.app.Views.For(c.Caller).FilesFor(r)
	if err != nil {
		return nil, err
	}
	def, _ := b.app.Node.Policy().Definition(r.Definition)
	out := []member{held("卷宗.pdf", dossier.Body)}
	for i, f := range attached {
		name := fmt.Sprintf("附件/%02d-%s", i+1, path.Base(b.app.Files.Name(def, r, f)))
		m, sum := member{Name: name, open: func() (io.ReadCloser, error) {
			got, err := b.app.Files.Download(c.Caller, r.ID, f.Hash, true)
			return got.Body, err
		}}, sha256.New()
		if m.Bytes, err = m.copyTo(sum); err != nil {
			return nil, err
		}
		m.SHA256 = hex.EncodeToString(sum.Sum(nil))
		out = append(out, m)
	}
	return out, nil
}

// whole adds the contents, the hashes, and the cover sheet, which has the digest of the hashes.
func (c contents) whole(by string, now time.Time) (members []member, digest string, err error) {
	text, err := json.MarshalIndent(c, "", "  ")
	members = append(slices.Clone(c.Files), held("contents.json", text))
	var sums bytes.Buffer
	for _, m := range members {
		fmt.Fprintf(&sums, "%s  %s\n", m.SHA256, m.Name)
	}
	hashes := held("SHA256SUMS", sums.Bytes())
	sheet, failed := c.cover(by, now, hashes.SHA256[:short]).PDF(now)
	return slices.Concat([]member{held("移送单.pdf", sheet)}, members, []member{hashes}), hashes.SHA256[:short], errors.Join(err, failed)
}

func (c contents) cover(by string, now time.Time, digest string) printing.Form {
	pair := func(title, value string) printing.Pair { return printing.Pair{Title: title, Value: value} }
	var rows [][]string
	for i, m := range c.Files {
		rows = append(rows, []string{strconv.Itoa(i + 1), m.Name, fmt.Sprintf("%d KB", (m.Bytes+1023)/1024), m.SHA256[:short]})
	}
	return printing.Form{Title: "材料移送单", Organisation: c.From, Number: c.Matter, Blocks: []printing.Block{
		{Kind: "pairs", Pairs: [][]printing.Pair{{pair("接收单位", c.To), pair("经办人", by)}, {pair("移送编号", c.Handoff), pair("校验码", digest)}}},
		{Kind: "grid", Text: "材料清单", Head: []string{"序号", "名称", "大小", "SHA-256 开头"}, Rows: rows},
		{Kind: "small", Text: "核对：sha256sum -c SHA256SUMS；校验码是 SHA256SUMS 自身 SHA-256 的开头。材料含个人信息，仅供办案使用。"},
		{Kind: "seal", Text: c.From, Date: records.ChineseDate(now.UnixMilli())},
		{Kind: "pairs", Pairs: [][]printing.Pair{{pair("回　　执", "以上材料（校验码 "+digest+"）　□ 已收到　□ 退回")},
			{pair("回执编号", "\n"), pair("签收人、日期", "\n")}}},
	}}
}

// packed keeps the digest before the package leaves, so that its receipt is known.
func (b *Handoffs) packed(c *route.Call, id envelope.RecordID, digest string, encrypted bool) error {
	b.mu.Lock()
	defer b.mu.Unlock()
	h, made, err := b.digests(id)
	if err != nil {
		return err
	}
	digests := map[string]any{"digests": strings.Join(append(made, digest), " ")}
	if _, err := b.app.Commands.Step(c.Context, b.app.Commands.SystemCaller(h.Custodian), id, "packed", "",
		matter.Input{Fields: digests}); err != nil {
		return err
	}
	return b.app.Audit.AuditCaller(c.Caller, audit.Entry{Action: "handoff_package", ObjectKind: kind, Object: matterOf(h).String(),
		Result:  "ok",
		Address: c.Address(), Details: map[string]string{"digest": digest, "encrypted": strconv.FormatBool(encrypted)}})
}

func write(w io.Writer, members []member, at time.Time) error {
	archive := zip.NewWriter(w)
	for _, m := range members {
		file, err := archive.CreateHeader(&zip.FileHeader{Name: m.Name, Method: zip.Deflate, Modified: at})
		if err == nil {
			_, err = m.copyTo(file)
		}
		if err != nil {
			return err
		}
	}
	return archive.Close()
}
