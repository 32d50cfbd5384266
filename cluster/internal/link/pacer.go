package link

import "time"

// pacer lets bulk go in bursts that take the line a tenth of a second, and
// then leaves it alone for as long: so bulk takes at most half of what the
// line can carry now, whatever that is, and an urgent frame waits at most
// for one burst, most often for one frame.
//
// What the line can carry is measured: a ping follows each burst, and its
// answer takes a round trip longer than the burst took the line.
type pacer struct {
	burst   int           // bytes
	rtt     time.Duration // of an idle line, as far as known
	inBurst int           // bytes of the present one
	began   time.Time
	waiting bool // for an answer or the end of a pause
	pause   *time.Timer
}

const (
	burstTime = 100 * time.Millisecond
	maxBurst  = 4 << 20
)

func (p *pacer) open() bool { return !p.waiting }

// sent counts n bytes and reports whether the burst is over; dry says that
// nothing more waits.
func (p *pacer) sent(n int, dry bool) bool {
	if p.inBurst == 0 {
		p.began = time.Now()
	}
	p.inBurst += n + frameHead
	p.waiting = dry || p.inBurst >= p.burst
	return p.waiting
}

// answered measures the burst and has reopen called after a pause as long
// as it took.
func (p *pacer) answered(reopen func()) {
	elapsed := time.Since(p.began)
	took := max(elapsed-p.rtt, 100*time.Microsecond)
	if p.inBurst*2 >= p.burst { // a shorter one tells little
		fits := int(min(float64(p.inBurst)*float64(burstTime)/float64(took), maxBurst))
		p.burst = min(max(fits, bulkChunk), p.burst*2)
	}
	p.pause = time.AfterFunc(max(0, 2*took-elapsed), reopen)
}

func (p *pacer) reopen() { p.waiting, p.inBurst = false, 0 }

func (p *pacer) stop() {
	if p.pause != nil {
		p.pause.Stop()
	}
}

// trip learns a round trip: at once when it is shorter, slowly when routes
// got longer, for most longer ones only waited.
func (p *pacer) trip(rtt time.Duration) {
	if rtt > p.rtt {
		rtt = p.rtt + (rtt-p.rtt)/16
	}
	p.rtt = rtt
}
