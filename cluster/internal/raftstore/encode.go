package raftstore

import (
	"encoding/binary"
	"fmt"
	"hash/crc32"
	"time"

	"github.com/hashicorp/raft"
)

// An entry is stored as
//
//	version (1) | type (1) | term (8) | appended, ns since 1970 (8) | length of extensions (4) | extensions | data | CRC32C (4)
//
// big-endian, the checksum over its index and all before it: an entry under
// another's index is damage too.
const (
	entryVersion = 1
	entryHead    = 1 + 1 + 8 + 8 + 4
	sumSize      = 4
)

var castagnoli = crc32.MakeTable(crc32.Castagnoli)

func sum(key, v []byte) uint32 {
	return crc32.Update(crc32.Checksum(key, castagnoli), castagnoli, v)
}

func appendEntry(b []byte, l *raft.Log) []byte {
	start := len(b)
	b = append(b, entryVersion, byte(l.Type))
	b = binary.BigEndian.AppendUint64(b, l.Term)
	var appended int64
	if !l.AppendedAt.IsZero() {
		appended = l.AppendedAt.UnixNano()
	}
	b = binary.BigEndian.AppendUint64(b, uint64(appended))
	b = binary.BigEndian.AppendUint32(b, uint32(len(l.Extensions)))
	b = append(b, l.Extensions...)
	b = append(b, l.Data...)
	return binary.BigEndian.AppendUint32(b, sum(be64(l.Index), b[start:]))
}

// check holds an entry against its checksum.
func check(index uint64, b []byte) error {
	if len(b) < entryHead+sumSize {
		return &CorruptError{Index: index, Reason: fmt.Sprintf("%d bytes", len(b))}
	}
	if sum(be64(index), b[:len(b)-sumSize]) != binary.BigEndian.Uint32(b[len(b)-sumSize:]) {
		return &CorruptError{Index: index, Reason: "checksum"}
	}
	return nil
}

// decode takes b over.
func decode(index uint64, b []byte, l *raft.Log) error {
	if err := check(index, b); err != nil {
		return err
	}
	body := b[:len(b)-sumSize]
	if body[0] != entryVersion {
		return &CorruptError{Index: index, Reason: fmt.Sprintf("version %d is unknown to this release", body[0])}
	}
	rest, extensions := body[entryHead:], binary.BigEndian.Uint32(body[18:])
	if uint64(extensions) > uint64(len(rest)) {
		return &CorruptError{Index: index, Reason: "length of extensions"}
	}
	*l = raft.Log{
		Index:      index,
		Term:       binary.BigEndian.Uint64(body[2:]),
		Type:       raft.LogType(body[1]),
		Extensions: orNil(rest[:extensions:extensions]),
		Data:       orNil(rest[extensions:]),
	}
	if ns := int64(binary.BigEndian.Uint64(body[10:])); ns != 0 {
		l.AppendedAt = time.Unix(0, ns)
	}
	return nil
}

func orNil(b []byte) []byte {
	if len(b) == 0 {
		return nil
	}
	return b
}
