package certs

import (
	"crypto/sha256"
	"encoding/hex"
	"encoding/pem"
	"strings"
)

// Fingerprint is what people compare before they install a root.
func Fingerprint(root []byte) string {
	block, _ := pem.Decode(root)
	sum := sha256.Sum256(block.Bytes)
	return strings.ToUpper(hex.EncodeToString(sum[:]))
}
