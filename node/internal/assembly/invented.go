package assembly

import (
	"context"
	"errors"
	"strconv"
	"strings"
	"time"

	"github.com/fengqiao/fengqiao/node/internal/core/policy"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
	"github.com/fengqiao/fengqiao/node/internal/feature/scans"
	"github.com/fengqiao/fengqiao/node/internal/lib/pdf"
	"github.com/fengqiao/fengqiao/node/internal/lib/sample"
)

// The demo's seeds lie behind those that sample/write takes by default, so its dossiers can be imported into a demo too.
const firstInvented, invented, inventedWaiting = 880, 5, 2

// AddInventedDossiers gives a demo five invented scanned dossiers. It imports three and leaves two for a visitor to confirm.
// The box reads them in the background. It adds none while the first one stands as a case,
// and none on a system without a Song font to draw them.
func AddInventedDossiers(ctx context.Context, b *Box, c policy.Caller, committee string) (err error) {
	// Drawing does not always give the same bytes, so the number tells whether they have come.
	first := records.KeyOf("n", records.FoldNumber(sample.New(firstInvented).Number))
	if hits, err := b.Ledger.Store.Scan(first, nil, false, 1); err != nil || len(hits) > 0 {
		return err
	}
	scanner, err := sample.Open()
	if errors.Is(err, pdf.ErrNoFont) {
		return nil
	}
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, scanner.Close()) }()
	for i := range uint64(invented) {
		d := inventedFor(b, committee, firstInvented+i)
		files, err := scanner.Files(d)
		if err != nil {
			return err
		}
		var answer scans.DossiersAdded
		if err := b.Call(ctx, c, "addWaitingDossiers", nil, sample.Form(files), &answer); err != nil || answer.Added == 0 {
			return err
		}
		if i < invented-inventedWaiting {
			err = confirmInvented(ctx, b, c, d, committee)
		}
		if err == nil && i+1 == invented-inventedWaiting {
			err = b.Call(ctx, c, "commitWaitingDossiers", nil, nil, nil)
		}
		if err != nil {
			return err
		}
	}
	return nil
}

// inventedFor returns a sample whose pages name the committee that files it, and a round sum of a village's size.
func inventedFor(b *Box, committee string, seed uint64) sample.Dossier {
	d := sample.New(seed)
	name, sum := b.Ledger.Policy.Load().Name(committee), d.Sum/1000*100
	local := strings.NewReplacer(d.Committee, name, strconv.Itoa(d.Sum)+"元", strconv.Itoa(sum)+"元")
	for _, page := range d.Pages {
		for _, row := range page {
			for i, text := range row.Cells {
				row.Cells[i] = local.Replace(text)
			}
		}
	}
	d.Name, d.Committee, d.Sum = "卷宗"+d.Number, name, sum
	return d
}

func confirmInvented(ctx context.Context, b *Box, c policy.Caller, d sample.Dossier, committee string) error {
	var waiting scans.Dossiers
	if err := b.Call(ctx, c, "listWaitingDossiers", nil, nil, &waiting); err != nil {
		return err
	}
	for _, w := range waiting.Items {
		if strings.HasPrefix(w.Name, d.Name) {
			return b.Call(ctx, c, "confirmWaitingDossier", map[string]string{"id": w.ID}, scans.DossierValues{
				Number: d.Number, Applicants: strings.Join(d.Applicants, "、"), Respondents: strings.Join(d.Respondents, "、"),
				Date: d.Accepted.Format(time.DateOnly), Type: d.Type, Committee: committee}, nil)
		}
	}
	return nil // A visitor has discarded it already.
}
