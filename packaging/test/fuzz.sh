#!/usr/bin/env bash
# Fuzzes the parsers that outsiders can reach, each for the given time: fuzz.sh 10m [FLAGS OF go test].
# Go writes an input that fails into the package's testdata/fuzz. Commit it with the fix, and the gate runs it from then on.
set -euo pipefail
cd "$(dirname "$0")/../.."
length=$1
shift
failed=()
while read -r package target; do
	go test "./$package" -run '^$' -fuzz "^$target\$" -fuzztime "$length" "$@" </dev/null || failed+=("$target")
done <<'TARGETS'
node/internal/host/window FuzzForms
node/internal/feature/tickets FuzzTickets
node/internal/feature/sensors FuzzSignals
node/internal/lib/photo FuzzPlain
node/internal/lib/thumbnail FuzzThumbnail
node/internal/lib/scan FuzzTIFFPages
node/internal/lib/scan FuzzFilledFax
node/internal/lib/scan FuzzStoredImage
node/internal/lib/scan FuzzPDFStreams
node/internal/lib/scan FuzzText
node/internal/lib/statute FuzzParse
search/internal/numbers FuzzAll
node/internal/lib/office FuzzDoc
node/internal/lib/office FuzzXLS
node/internal/lib/office FuzzZippedXML
node/internal/lib/office FuzzMarkup
node/internal/lib/office FuzzContainers
node/internal/assembly FuzzStick
node/internal/lib/wire FuzzTransferFiles
TARGETS
if ((${#failed[@]})); then
	echo "These found an input that fails: ${failed[*]}" >&2
	exit 1
fi
