package main

import (
	"bytes"
	"encoding/base64"
	"encoding/hex"
	"encoding/json"
	"encoding/pem"
	"fmt"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"syscall"
	"testing"

	"github.com/blevesearch/bleve/v2"

	"github.com/fengqiao/fengqiao/node/unstable/identity"
)

func values(files map[string][]byte) [][]byte { return slices.Collect(maps.Values(files)) }

// copied is what somebody takes away who copies a stopped box's data directory.
func copied(t *testing.T, dir string) string {
	t.Helper()
	to := t.TempDir()
	for name, content := range contents(t, dir) {
		must(t, os.MkdirAll(filepath.Dir(filepath.Join(to, name)), 0o700), os.WriteFile(filepath.Join(to, name), content, 0o600))
	}
	return to
}

// indexTerms reads every term of a search index with its library alone.
func indexTerms(t *testing.T, dir string) (terms []string) {
	t.Helper()
	index, err := bleve.Open(filepath.Join(dir, "index"))
	must(t, err)
	fields, err := index.Fields()
	must(t, err)
	for _, field := range fields {
		dictionary, err := index.FieldDict(field)
		must(t, err)
		for {
			entry, err := dictionary.Next()
			if must(t, err); entry == nil {
				break
			}
			terms = append(terms, entry.Term)
		}
		must(t, dictionary.Close())
	}
	must(t, index.Close())
	return terms
}

// secretsOf lists the keys of a box whose keys are inside, in the forms in which a file might hold them.
func secretsOf(t *testing.T, dir string) (forms [][]byte) {
	t.Helper()
	id, err := identity.Load(identityDir(dir))
	must(t, err)
	files := contents(t, identityDir(dir))
	var stored struct{ Seed []byte }
	must(t, json.Unmarshal(files["box.json"], &stored))
	own, _ := id.Keys(id.Organisation())
	box := id.BoxKey()
	keys := [][]byte{stored.Seed, box[:], own.Data[:], own.Match[:], own.Private.Bytes()}
	for _, name := range []string{"tls/ca.pem", "tls/server.pem"} {
		block, _ := pem.Decode(files[name])
		keys = append(keys, block.Bytes)
	}
	for _, key := range keys {
		forms = append(forms, key, []byte(hex.EncodeToString(key)), []byte(base64.StdEncoding.EncodeToString(key[:30])))
	}
	return append(forms, []byte(`"box_key"`), []byte("PRIVATE KEY"))
}

// TestWhatACopiedDirectoryReveals holds the manual's page on the storage key to the facts.
func TestWhatACopiedDirectoryReveals(t *testing.T) {
	t.Parallel()
	const name, phone, card, oldCard = "太叔文渊", "13412340005", "330681198001011232", "330681800101123"
	const abroad, landline, local, account = "13512340006", "057587041234", "87045678", "6222020200112233"
	dir, stick := filepath.Join(t.TempDir(), "box"), t.TempDir()
	mustTool(t, "init", "--data", dir, "--key-place", placeInside)
	s := serve(t, dir, "--tls")
	mustTool(t, "import", "divisions", "--data", dir, file(t, "d.csv", divisionsCSV))
	s.foundAs(s.code, "330681", "诸暨市") // The county's box also holds the county's authority.
	mustTool(t, "import", "people", "--data", dir, file(t, "p.csv", "登录名,姓名,角色,单位\nduty01,赵值班,值班员,诸暨市\n"))
	text := fmt.Sprintf("%s患抑郁症，身份证%s，旧证%s，家属+86%s，座机%s，村里%s，卡号%s", name, card, oldCard, abroad, landline, local, account)
	mustTool(t, "import", "cases", "--data", dir, "--user", "duty01", "--kind", "event", file(t, "e.csv",
		"编号,事件名称,事件大类,发生村（社区）,发生时间,反映人,反映人电话,事件简述\n旧1,求助,民生服务,枫源村,2024-02-20 10:00,"+name+","+phone+","+text+"\n"))
	mustTool(t, "county", "create", "--data", dir, "--listen", "127.0.0.1:0")
	numbers := []string{phone, card, oldCard, abroad, landline}
	for _, word := range append(numbers, name) {
		for !strings.Contains(mustTool(t, "search", "--data", dir, "--user", "duty01", word), "total 1,") {
			if strings.Contains(mustTool(t, "index", "status", "--data", dir), "documents: 1\n") {
				says(t, mustTool(t, "search", "--data", dir, "--user", "duty01", word), "total 1,")
			}
		}
	}
	s.stop(syscall.SIGTERM)
	secrets := secretsOf(t, dir)
	says(t, string(bytes.Join(values(exported(t, copied(t, dir))), nil)), name, phone, card, "抑郁症")

	mustTool(t, "key", "move", "--data", dir, stick)
	taken := copied(t, dir)
	must(t, os.RemoveAll(stick))
	to := filepath.Join(t.TempDir(), "out")
	out, code := tool(t, "export", "--data", taken, "--to", to)
	if _, err := os.Stat(to); code != exitFailed || err == nil || !strings.Contains(out, "storage key") {
		t.Errorf("export without the key: exit %d, %v\n%s", code, err, out)
	}
	files := contents(t, taken)
	for file, content := range files {
		if slices.ContainsFunc(secrets, func(secret []byte) bool { return bytes.Contains(content, secret) }) {
			t.Errorf("%s holds a key", file)
		}
		for _, word := range append(numbers, name, "抑郁", "赵值班", "$argon2") {
			if !strings.HasPrefix(file, "index/") && bytes.Contains(content, []byte(word)) {
				t.Errorf("%s holds %s", file, word)
			}
		}
	}
	says(t, string(files["store.db"]), "duty01", "枫源村", "旧1")

	terms := indexTerms(t, taken)
	for _, number := range numbers {
		if at := slices.IndexFunc(terms, func(term string) bool { return strings.Contains(term, number[len(number)-8:]) }); at >= 0 {
			t.Errorf("the index holds %s", terms[at])
		}
	}
	for _, word := range []string{"太叔", "叔文", "文渊", "太叔*渊", "taishuwenyuan", "抑郁", "郁症", local, account} {
		if !slices.Contains(terms, word) {
			t.Errorf("the manual says that the index holds %s", word)
		}
	}
}
