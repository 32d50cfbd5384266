package wire

import (
	"crypto/sha256"
	"encoding/binary"
	"fmt"
	"strconv"

	"github.com/fengqiao/fengqiao/node/internal/lib/seal"
)

// Receipt is what somebody keeps to follow a matter: a number, under which the answer
// lies, and words, without which nobody opens it.
type Receipt struct{ Number, Words string }

// ReceiptOf follows from 16 random bytes, so that the same form gives the same.
func ReceiptOf(random []byte) Receipt {
	n := binary.BigEndian.Uint64(ReceiptPart(random, "number")) % 1e10
	return Receipt{fmt.Sprintf("%010d%02d", n, CheckOf(n)), WordsOf(ReceiptPart(random, "words"))}
}

// ReceiptPart derives from the random bytes of a receipt.
func ReceiptPart(random []byte, purpose string) []byte {
	sum := sha256.Sum256(append([]byte("fengqiao/window/"+purpose+"\x00"), random...))
	return sum[:]
}

// CheckOf are the last two digits of a number, which find a slip (ISO 7064, 97-10).
func CheckOf(n uint64) uint64 { return 98 - n*100%97 }

// IsReceiptNumber reports whether a text is twelve digits with the right check digits.
func IsReceiptNumber(s string) bool {
	n, err := strconv.ParseUint(s, 10, 64)
	return err == nil && len(s) == 12 && CheckOf(n/100) == n%100
}

// Key opens the answer. stretch makes guessing dear.
func (r Receipt) Key(stretch func(secret string, salt []byte) [32]byte) seal.Key {
	return seal.Key(stretch(r.Words, []byte("fengqiao/window/"+r.Number)))
}
