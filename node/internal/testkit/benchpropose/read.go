package main

import (
	"encoding/csv"
	"errors"
	"fmt"
	"io"
	"os"
	"slices"
	"strings"

	"github.com/fengqiao/fengqiao/node/internal/lib/charset"
	"github.com/fengqiao/fengqiao/node/internal/lib/classify"
)

// readExamples reads the columns text and label of a CSV file in UTF-8, UTF-16 or GB18030.
func readExamples(path string) ([]classify.Example, error) {
	data, err := os.ReadFile(path)
	if err != nil {
		return nil, err
	}
	text, err := charset.Text(data)
	if err != nil {
		return nil, fmt.Errorf("%s: %w", path, err)
	}
	for _, separator := range ",;\t" {
		rows := csv.NewReader(strings.NewReader(text))
		rows.Comma = separator
		header, err := rows.Read()
		column := func(name string) int {
			return slices.IndexFunc(header, func(h string) bool { return strings.EqualFold(strings.TrimSpace(h), name) })
		}
		if err != nil || column("text") < 0 || column("label") < 0 {
			continue
		}
		examples, err := readRows(rows, len(header), column("text"), column("label"))
		if err != nil {
			return nil, fmt.Errorf("%s: %w", path, err)
		}
		return examples, nil
	}
	return nil, fmt.Errorf("%s: the first line must name the columns text and label", path)
}

func readRows(rows *csv.Reader, columns, text, label int) (examples []classify.Example, err error) {
	rows.FieldsPerRecord = -1 // Blank lines may have any number of cells.
	for {
		row, err := rows.Read()
		switch {
		case errors.Is(err, io.EOF) && len(examples) == 0:
			return nil, errors.New("there are no rows below the header")
		case errors.Is(err, io.EOF):
			return examples, nil
		case err != nil:
			return nil, err
		case strings.TrimSpace(strings.Join(row, "")) == "":
			continue
		}
		line, _ := rows.FieldPos(0)
		if len(row) != columns {
			return nil, fmt.Errorf("line %d has %d cells, and the header has %d", line, len(row), columns)
		}
		name := strings.TrimSpace(row[label])
		if name == "" {
			return nil, fmt.Errorf("line %d has no label", line)
		}
		examples = append(examples, classify.Example{Report: classify.Report{Subject: strings.TrimSpace(row[text])}, Labels: []string{name}})
	}
}
