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
node/internal/window FuzzForms
node/internal/feature/tickets FuzzTickets
node/internal/feature/sensors FuzzSignals
node/photo FuzzPlain
node/internal/thumbnail FuzzThumbnail
node/internal/scan FuzzTIFFPages
node/internal/scan FuzzFilledFax
node/internal/scan FuzzStoredImage
node/internal/scan FuzzPDFStreams
node/internal/scan FuzzText
node/internal/statute FuzzParse
search/internal/numbers FuzzAll
node/internal/office FuzzDoc
node/internal/office FuzzXLS
node/internal/office FuzzZippedXML
node/internal/office FuzzMarkup
node/internal/office FuzzContainers
node/service FuzzStick
node/internal/wire FuzzTransferFiles
TARGETS
if ((${#failed[@]})); then
	echo "These found an input that fails: ${failed[*]}" >&2
	exit 1
fi
