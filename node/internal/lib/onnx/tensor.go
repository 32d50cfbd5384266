// Package onnx runs the two ONNX graphs of PP-OCRv4 mobile on one thread, without cgo. It supports only the operators
// and attributes that those graphs use. See ../scan/DESIGN.md.
package onnx

import "slices"

// Tensor is an array in row-major order. Integer tensors, which only hold shapes, are kept as floats too.
type Tensor struct {
	Shape []int
	Data  []float32
}

func size(shape []int) int {
	n := 1
	for _, d := range shape {
		n *= d
	}
	return n
}

// Workspace is the memory in which graphs run. Graphs may share one, but only one may run at a time.
type Workspace struct {
	kernels Kernels
	slab    []float32
	used    []extent // sorted by start
}

// extent is a part of the slab that a tensor occupies.
type extent struct{ start, end int }

// NewWorkspace reserves the given number of bytes for intermediate results. What does not fit there is left to the garbage collector.
func NewWorkspace(kernels Kernels, bytes int) *Workspace {
	return &Workspace{kernels: kernels, slab: make([]float32, bytes/4)}
}

// tensor allocates a tensor whose contents are undefined.
// Its capacity exceeds its length by at least tapsBlock, because the taps kernel works in whole blocks.
func (w *Workspace) tensor(shape ...int) Tensor {
	const cacheLine = 16
	n := size(shape)
	need := (n + tapsBlock + cacheLine - 1) / cacheLine * cacheLine
	at, start := 0, 0
	for ; at < len(w.used) && w.used[at].start-start < need; at++ {
		start = w.used[at].end
	}
	if start+need > len(w.slab) {
		return Tensor{slices.Clone(shape), make([]float32, n, need)}
	}
	w.used = slices.Insert(w.used, at, extent{start, start + need})
	return Tensor{slices.Clone(shape), w.slab[start : start+n : start+need]}
}

// release makes the memory of a tensor available again. It ignores tensors outside the slab.
func (w *Workspace) release(t Tensor) {
	if cap(t.Data) > 0 {
		first := &t.Data[:1][0]
		w.used = slices.DeleteFunc(w.used, func(e extent) bool { return &w.slab[e.start] == first })
	}
}

// copyAs returns a copy of the data with a new shape.
func (w *Workspace) copyAs(data []float32, shape []int) Tensor {
	y := w.tensor(shape...)
	copy(y.Data, data[:len(y.Data)])
	return y
}
