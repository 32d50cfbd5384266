package domain_test

import (
	"reflect"
	"testing"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/domain"
)

func TestOnceRemovesWhatASecondFoldAdded(t *testing.T) {
	t.Parallel()
	op := func(seq uint64) envelope.OpID { return envelope.OpID{Incarnation: 2, Seq: seq} }
	photo, again := domain.Entry{Op: op(1), Effect: domain.Attach}, domain.Entry{Op: op(2), Effect: domain.Attach}
	urge := domain.Entry{Op: op(3), Effect: domain.Urge}
	files := []domain.File{{Op: photo.Op}, {Op: again.Op}} // Somebody did attach the same file twice.
	want := &domain.Record{Appended: []domain.Entry{photo, again, urge}, Files: files, Urged: 1}
	doubled := &domain.Record{
		Appended: []domain.Entry{photo, photo, again, urge, urge, urge}, Files: []domain.File{files[0], files[0], files[1]}, Urged: 3}
	before := doubled.Clone()
	if got := doubled.Once(); !reflect.DeepEqual(got, want) {
		t.Errorf("%+v", got)
	}
	if !reflect.DeepEqual(doubled, before) {
		t.Error("the record itself was changed")
	}
}
