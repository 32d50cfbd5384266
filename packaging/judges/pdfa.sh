#!/usr/bin/env bash
# Has veraPDF validate the dossiers that the tests bind as PDF/A-2b. They hold every paper of a case, rare characters,
# a photo and a TIFF scan. Without verapdf on the PATH, micromamba installs it from conda-forge into tmp/verapdf.
set -euo pipefail
cd "$(dirname "$0")/../.."
PATH="$PWD/tmp/verapdf/bin:$PATH"
if ! command -v verapdf >/dev/null; then
	command -v micromamba >/dev/null || { echo "pdfa: needs verapdf or micromamba" >&2; exit 1; }
	micromamba create -y -q -p "$PWD/tmp/verapdf" -c conda-forge verapdf=1.31.79
fi
papers="$(mktemp -d)"
trap 'rm -rf "$papers"' EXIT
FENGQIAO_PAPERS="$papers" go test -count=1 -run 'TestEachPaperOfADossier|TestDossierKeepsRare' ./node/internal/feature/papers
verapdf --flavour 2b --format text --verbose "$papers"/archival-{papers,scans}.pdf
