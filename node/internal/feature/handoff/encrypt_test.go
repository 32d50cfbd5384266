package handoff

import (
	"archive/zip"
	"bytes"
	"compress/flate"
	"crypto/aes"
	"crypto/hmac"
	"crypto/pbkdf2"
	"crypto/sha1"
	"crypto/subtle"
	"encoding/binary"
	"errors"
	"io"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/fengqiao/fengqiao/node/internal/testkit/fixture"
)

const testPassword = "Feng-qiao#2026"

// content is longer than a Deflate block, and does not end with a cipher block.
var content = []byte(strings.Repeat("张建国 13800001234\n", 9001))

func encrypted(t *testing.T) []byte {
	t.Helper()
	var file bytes.Buffer
	if err := writeEncrypted(&file, testPassword, time.Now(), func(w io.Writer) error {
		_, err := w.Write(content)
		return err
	}); err != nil {
		t.Fatal(err)
	}
	return file.Bytes()
}

func must[T any](value T, err error) T {
	if err != nil {
		panic(err)
	}
	return value
}

func TestEncryptedPackageFollowsItsFormat(t *testing.T) {
	t.Parallel()
	file := encrypted(t)
	if bytes.Contains(file, []byte("13800001234")) {
		t.Fatal("the content is readable")
	}
	entry := func(file []byte) []byte {
		return must(io.ReadAll(must(must(zip.NewReader(bytes.NewReader(file), int64(len(file)))).File[0].OpenRaw())))
	}
	raw := entry(file)
	salt, verifier, body, sum := raw[:16], raw[16:18], raw[18:len(raw)-10], raw[len(raw)-10:]
	if bytes.HasPrefix(entry(encrypted(t)), salt) {
		t.Error("two packages share a salt")
	}
	keys := must(pbkdf2.Key(sha1.New, testPassword, salt, 1000, 66))
	mac := hmac.New(sha1.New, keys[32:64])
	mac.Write(body)
	if !bytes.Equal(verifier, keys[64:]) || !bytes.Equal(sum, mac.Sum(nil)[:10]) {
		t.Fatal("the password verifier or the MAC is wrong")
	}
	block := must(aes.NewCipher(keys[:32]))
	for at := 0; at < len(body); at += 16 {
		var pad [16]byte
		binary.LittleEndian.PutUint64(pad[:], uint64(at/16+1))
		block.Encrypt(pad[:], pad[:])
		subtle.XORBytes(body[at:], body[at:], pad[:])
	}
	if !bytes.Equal(must(io.ReadAll(flate.NewReader(bytes.NewReader(body)))), content) {
		t.Error("the content has changed")
	}
}

//test:system
func TestRealProgramsOpenAnEncryptedPackage(t *testing.T) {
	t.Parallel()
	path := filepath.Join(t.TempDir(), "package.zip")
	if err := os.WriteFile(path, encrypted(t), 0o600); err != nil {
		t.Fatal(err)
	}
	for program, args := range map[string]func(password string) []string{
		"7zz":    func(password string) []string { return []string{"x", "-so", "-p" + password, path} },
		"bsdtar": func(password string) []string { return []string{"-xOf", path, "--passphrase", password} },
	} {
		t.Run(program, func(t *testing.T) {
			if _, err := exec.LookPath(program); err != nil {
				t.Skip("needs the Debian packages 7zip and libarchive-tools")
			}
			open := func(password string) ([]byte, error) {
				c := exec.CommandContext(t.Context(), program, args(password)...)
				c.Env = append(os.Environ(), "LC_ALL=C.UTF-8")
				return c.Output()
			}
			if got, err := open(testPassword); err != nil || !bytes.Equal(got, content) {
				t.Errorf("%d of %d bytes, %v", len(got), len(content), err)
			}
			if program == "7zz" { // After a wrong password, bsdtar asks at the terminal.
				var exit *exec.ExitError
				if _, err := open(testPassword + "x"); !errors.As(err, &exit) || !bytes.Contains(exit.Stderr, []byte("Wrong password")) {
					t.Errorf("a wrong password opens it: %v", err)
				}
			}
		})
	}
}

func TestPackagePassword(t *testing.T) {
	t.Parallel()
	for password, taken := range map[string]bool{
		"": false, "elevenchars": false, "twelve-chars": true, "twelve chars": false, "枫桥镇人民政府": false,
		strings.Repeat("a", 64): true, strings.Repeat("a", 65): false,
	} {
		if err := checkPassword(password); taken && err != nil || !taken && !fixture.RefusedAs(err, "password: invalid") {
			t.Errorf("%q: %v", password, err)
		}
	}
}
