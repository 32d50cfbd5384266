package ports

import "testing"

func TestNoAddressIsGivenTwice(t *testing.T) {
	given := map[string]bool{}
	for range 400 { // Chance alone would repeat about eleven of them.
		address, err := Free()
		if err != nil || given[address] {
			t.Fatalf("%q after %d others: %v", address, len(given), err)
		}
		given[address] = true
	}
}
