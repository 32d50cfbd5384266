package wall

// displaysBefore names the displays that were allowed before a time.
func (b *Wall) displaysBefore(before int64) (names []string, err error) {
	for _, d := range b.Displays().Items {
		if d.CreatedAt < before {
			names = append(names, d.Name)
		}
	}
	return names, nil
}
