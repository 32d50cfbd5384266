package store

import (
	"hash/maphash"
	"iter"
	"math/bits"
	"slices"
)

// balanceSlots is how many sums a balance keeps. Naming a wrong key takes memory for all keys of its slot.
const balanceSlots = 1 << 16

// balance finds out in fixed memory whether the amounts that were added for each key come to zero. A key's hash chooses a
// slot, which sums amounts times a second hash in 128 bits. Seeds are new each time, so a difference goes unseen with a
// chance of about 2^-63, whatever the data.
type balance struct {
	place, factor maphash.Seed
	sums          [balanceSlots]struct{ high, low uint64 }
}

func newBalance() *balance { return &balance{place: maphash.MakeSeed(), factor: maphash.MakeSeed()} }

func (b *balance) slot(key []byte) uint64 { return maphash.Bytes(b.place, key) % balanceSlots }

func (b *balance) add(key []byte, amount int64) {
	factor := maphash.Bytes(b.factor, key) | 1
	high, low := bits.Mul64(factor, uint64(amount))
	if amount < 0 {
		high -= factor
	}
	sum := &b.sums[b.slot(key)]
	var carry uint64
	sum.low, carry = bits.Add64(sum.low, low, 0)
	sum.high += high + carry
}

// weigh turns a value into an amount that is not zero.
func (b *balance) weigh(value []byte) int64 { return int64(maphash.Bytes(b.factor, value) | 1) }

// uneven goes through the slots whose sum is not zero, n at a time. It yields a test of whether a key lies in these.
func (b *balance) uneven(n int) iter.Seq[func(key []byte) bool] {
	return func(yield func(func([]byte) bool) bool) {
		var slots []uint64
		for i := range b.sums {
			if b.sums[i].high|b.sums[i].low != 0 {
				slots = append(slots, uint64(i))
			}
		}
		for some := range slices.Chunk(slots, n) {
			if !yield(func(key []byte) bool { _, found := slices.BinarySearch(some, b.slot(key)); return found }) {
				return
			}
		}
	}
}
