package search

// LimitLists lowers the limits of a whole list, so that a test reaches them with a few records.
func (b *Search) LimitLists(listed, read int) { b.most.listed, b.most.read = listed, read }
