// Package baseline has the tests that build a release from the git history. They hold commands, the HTTP API, mixed counties and
// taking an upgrade back to the newest release. Older ones only leave data, which today's program must open.
package baseline
