// Package upgrade defines the signed upgrade file and the installer that root runs. It serves the fengqiao command, and
// promises nothing to other programs.
//
// The service only stages a file. Root verifies the manifest with the pinned key, accepts only a newer version, and
// runs only its own hashed copy of the program, so a compromised service can spoil nothing but its own upgrade. The
// installer is always the package's /usr/bin/fengqiao, so a bad release cannot break the way back; for everything else
// that program executes /opt/fengqiao/current if that is newer. state.json is written before each step. A trial that
// fails or is interrupted switches back, unless the rules level has risen.
package upgrade

import (
	"archive/tar"
	"bytes"
	"compress/gzip"
	"crypto/ed25519"
	"crypto/sha256"
	"debug/elf"
	"encoding/hex"
	"encoding/json"
	"fmt"
	"io"
	"os"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"github.com/fengqiao/fengqiao/node/domain"
)

const (
	// MaxFile is the size limit of an upgrade file, and of each program in it.
	MaxFile = 1 << 30
	// MaxManifest is the size limit of a signed manifest.
	MaxManifest = 16 << 10

	// signedAs keeps a signature that was made for something else from passing as an upgrade.
	signedAs = "fengqiao/upgrade/1\x00"
)

// Manifest is the part of an upgrade file that the publisher signs.
type Manifest struct {
	Version  string    `json:"version"`
	Programs []Program `json:"programs"`
}

// Program describes the compressed program for one architecture.
type Program struct {
	Architecture string `json:"architecture"` // as in GOARCH
	SHA256       string `json:"sha256"`       // of the compressed bytes
	Size         int64  `json:"size"`         // compressed
	Unpacked     int64  `json:"unpacked"`
}

// Name is the program's file name, both in the upgrade file and where it is staged.
func (p Program) Name() string { return p.SHA256 + ".gz" }

// Copy copies the compressed program from r to w, and fails if it is not the one that was signed.
func (p Program) Copy(w io.Writer, r io.Reader) error {
	sum := sha256.New()
	if _, err := io.Copy(io.MultiWriter(w, sum), io.LimitReader(r, p.Size+1)); err != nil {
		return err
	}
	if hex.EncodeToString(sum.Sum(nil)) != p.SHA256 {
		return ErrDamaged
	}
	return nil
}

// Refusal explains to a person why an upgrade does not go on.
type Refusal struct{ Text domain.Text }

func (r *Refusal) Error() string { return r.Text.ZH + " / " + r.Text.EN }

// In words the refusal in one language.
func (r *Refusal) In(lang string) string { return r.Text.In(lang) }

// Refuse formats a refusal in both languages.
func Refuse(zh, en string, values ...any) *Refusal { return &Refusal{say(zh, en, values...)} }

func say(zh, en string, values ...any) domain.Text {
	return domain.Text{ZH: fmt.Sprintf(zh, values...), EN: fmt.Sprintf(en, values...)}
}

// ErrDamaged means that a file is incomplete, was changed, or is no upgrade file at all.
var ErrDamaged = Refuse("这不是升级文件，或者文件不完整、已损坏。请重新拷贝。",
	"This is not an upgrade file, or it is incomplete or damaged. Copy it again.")

var errSignature = Refuse("签名不对：这个文件不是本机信任的发布者签发的，或者被改动过。",
	"The signature is wrong: the file is not from the publisher that this box trusts, or it was changed.")

var (
	versionForm = regexp.MustCompile(`^\d{1,9}(\.\d{1,9}){1,5}(\+[0-9A-Za-z.-]{1,40})?$`)
	hashForm    = regexp.MustCompile(`^[0-9a-f]{64}$`)
)

// Verify checks a signed manifest, which is an Ed25519 signature followed by JSON.
func Verify(key ed25519.PublicKey, signed []byte) (Manifest, error) {
	var m Manifest
	if len(signed) <= ed25519.SignatureSize || len(signed) > MaxManifest {
		return m, ErrDamaged
	}
	signature, body := signed[:ed25519.SignatureSize], signed[ed25519.SignatureSize:]
	if !ed25519.Verify(key, append([]byte(signedAs), body...), signature) {
		return m, errSignature
	}
	malformed := func(p Program) bool {
		return !hashForm.MatchString(p.SHA256) || min(p.Size, p.Unpacked) <= 0 || max(p.Size, p.Unpacked) > MaxFile
	}
	if json.Unmarshal(body, &m) != nil || !versionForm.MatchString(m.Version) || slices.ContainsFunc(m.Programs, malformed) {
		return Manifest{}, ErrDamaged
	}
	return m, nil
}

// For returns the program for a box, unless the release is not newer than the one that runs or lacks its architecture.
func (m Manifest) For(architecture, running string) (Program, error) {
	if Compare(m.Version, running) <= 0 {
		return Program{}, Refuse("文件中的版本 %s 不比正在运行的 %s 新。",
			"Version %s in the file is not newer than %s, which is running.", m.Version, running)
	}
	for _, p := range m.Programs {
		if p.Architecture == architecture {
			return p, nil
		}
	}
	return Program{}, Refuse("文件中没有适用于这台机器（%s）的程序。请向发布者索取。",
		"The file has no program for this computer's architecture (%s). Ask the publisher for one.", architecture)
}

// Compare orders versions such as 2026.12.26.412+gde1ca4a5 by their numbers. Any other form, such as "dev", is the oldest.
func Compare(a, b string) int { return slices.Compare(numbers(a), numbers(b)) }

func numbers(version string) (out []int) {
	if !versionForm.MatchString(version) {
		return nil
	}
	dotted, _, _ := strings.Cut(version, "+")
	for part := range strings.SplitSeq(dotted, ".") {
		n, _ := strconv.Atoi(part) // the form allows only digits
		out = append(out, n)
	}
	return out
}

var architectures = map[elf.Machine]string{elf.EM_X86_64: "amd64", elf.EM_AARCH64: "arm64", elf.EM_LOONGARCH: "loong64"}

// Sign writes an upgrade file for the programs at the given paths, which must all be builds of the given version.
func Sign(w io.Writer, key ed25519.PrivateKey, version string, paths []string) (Manifest, error) {
	if !versionForm.MatchString(version) {
		return Manifest{}, Refuse("版本号 %q 无法排序；应形如 2026.12.26.412+gde1ca4a5。",
			"Version %q cannot be ordered; it must look like 2026.12.26.412+gde1ca4a5.", version)
	}
	programs := map[string][]byte{}
	for _, path := range paths {
		program, err := os.ReadFile(path)
		if err != nil {
			return Manifest{}, err
		}
		header, err := elf.NewFile(bytes.NewReader(program))
		switch {
		case err != nil || architectures[header.Machine] == "":
			return Manifest{}, Refuse("%s 不是 amd64、arm64 或 loong64 的 Linux 程序。",
				"%s is not a Linux program for amd64, arm64 or loong64.", path)
		case !bytes.Contains(program, []byte(version)):
			return Manifest{}, Refuse("%s 不是版本 %s。", "%s is not a build of version %s.", path, version)
		case programs[architectures[header.Machine]] != nil:
			return Manifest{}, Refuse("%s 是同一架构的第二个程序。", "%s is a second program for the same architecture.", path)
		}
		programs[architectures[header.Machine]] = program
	}
	return Pack(w, key, version, programs)
}

// Pack writes an upgrade file without looking into the programs, which are given by architecture.
// The file is a tar archive of the signed manifest and then each compressed program.
func Pack(w io.Writer, key ed25519.PrivateKey, version string, programs map[string][]byte) (Manifest, error) {
	m, members := Manifest{Version: version}, map[string][]byte{}
	for architecture, program := range programs {
		var packed bytes.Buffer
		z := gzip.NewWriter(&packed)
		if _, err := z.Write(program); err != nil {
			return m, err
		}
		if err := z.Close(); err != nil {
			return m, err
		}
		sum := sha256.Sum256(packed.Bytes())
		p := Program{architecture, hex.EncodeToString(sum[:]), int64(packed.Len()), int64(len(program))}
		m.Programs, members[p.Name()] = append(m.Programs, p), packed.Bytes()
	}
	slices.SortFunc(m.Programs, func(a, b Program) int { return strings.Compare(a.Architecture, b.Architecture) })
	body, err := json.Marshal(m)
	if err != nil {
		return m, err
	}
	members[ManifestFile] = append(ed25519.Sign(key, append([]byte(signedAs), body...)), body...)
	names := []string{ManifestFile}
	for _, p := range m.Programs {
		names = append(names, p.Name())
	}
	archive := tar.NewWriter(w)
	for _, name := range names {
		if err := archive.WriteHeader(&tar.Header{Name: name, Mode: 0o644, Size: int64(len(members[name]))}); err != nil {
			return m, err
		}
		if _, err := archive.Write(members[name]); err != nil {
			return m, err
		}
	}
	return m, archive.Close()
}
