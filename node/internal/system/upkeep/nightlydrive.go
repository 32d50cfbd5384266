package upkeep

import (
	"cmp"
	"context"
	"math"
	"os"
	"slices"

	"github.com/fengqiao/fengqiao/node/internal/core/health"
)

// labelledDrive is where the package mounts a drive with the label FENGQIAO.
const labelledDrive = "/media/fengqiao"

// Drive is where a nightly archive should go.
type Drive struct {
	Dir      string // "" if the box has none
	Keep     int
	Labelled bool // The box may mark it as its own, unless it is another box's.
	// OwnSince is set if nobody chose the drive. Only archives that this box has made since then count towards Keep.
	OwnSince int64
}

// How a target stands. A dead disk may hang whoever looks at it, so that only
// the one that makes the archives does.
const (
	targetWell uint32 = iota
	targetOwnDisk
	targetUnmounted
	targetMissing
)

// ConnectLabelledDrive lets the box use a drive that nobody chose. find returns its directory, or "" while there is none.
func (b *Upkeep) ConnectLabelledDrive(find func() string) { b.Night.labelled.Store(&find) }

// FindLabelledDrive returns the directory of the labelled drive, if one is mounted and does not hold the data.
func (b *Upkeep) FindLabelledDrive() string {
	if !slices.Contains(drives(), labelledDrive) {
		return ""
	}
	if same, err := b.sameDisk(labelledDrive); err == nil && same { // One that cannot be read fails visibly when it is written.
		return ""
	}
	return labelledDrive
}

// lookAtDrive returns the drive that is to take the next archive, and notes how it stands.
func (b *Upkeep) lookAtDrive(p nightlyPlan) Drive {
	labelled := ""
	if find := b.Night.labelled.Load(); find != nil {
		labelled = (*find)()
	}
	d := Drive{Dir: cmp.Or(p.Dir, labelled, p.Found), Keep: p.Keep}
	d.Labelled = labelled != "" && d.Dir == labelled
	if p.Dir == "" {
		d.OwnSince = cmp.Or(p.Since, math.MaxInt64)
	}
	if b.Damaged() { // New archives hold the damage, and must not push out the good ones.
		d.Keep = max(d.Keep, KeptWhileDamaged)
	}
	seen := targetWell
	switch same, err := b.sameDisk(d.Dir); {
	case d.Dir == "", d.Labelled:
	case p.Dir == "": // the labelled drive that the box had
		seen = targetUnmounted
	case err != nil:
		seen = targetMissing
	case same && p.OwnDisk:
		seen = targetOwnDisk
	case same:
		seen = targetUnmounted
	}
	b.Night.target.Store(seen)
	return d
}

func (b *Upkeep) makeOnDrive(ctx context.Context, a Archivist, d Drive) (name string, bytes int64, err error) {
	if b.Night.target.Load() == targetUnmounted {
		return "", 0, &TargetError{Text: health.Say("备份盘 %s 没有接上或没有挂载", "the backup drive %s is not in or not mounted", d.Dir)}
	}
	return a.Make(ctx, d)
}

// sameDisk: a stick that lost its mount is a plain folder of the box's disk.
func (b *Upkeep) sameDisk(dir string) (bool, error) {
	data, err := os.Stat(b.Ledger.Opts.Dir)
	if err != nil {
		return false, err
	}
	target, err := os.Stat(dir)
	if err != nil {
		return false, err
	}
	return device(data) == device(target), nil
}
