#!/usr/bin/env bash
# Writes what a release one level newer would change into a directory, and
# prints the file that tells `go build -overlay` of it.
set -euo pipefail
here=$(pwd)
to=$here/$1
mkdir -p "$to"
rules=cluster/envelope/operation.go
kind=node/internal/core/catalog/kinds/event.yaml

awk '/^\tLevel  = [0-9]+$/ {$0 = "\tLevel  = " $3 + 1; n++} {print} END {exit n != 1}' "$rules" >"$to/operation.newer"
level=$(awk '/^\tLevel  = [0-9]+$/ {print $3}' "$to/operation.newer")
version=$(awk '/^version: / {print $2}' "$kind")
sed -e "s/^version: .*/version: $((version + 1))/" -e "s/^level: .*/level: $level/" "$kind" >"$to/event.yaml"

cat >"$to/overlay.json" <<JSON
{"Replace": {
  "$here/$rules": "$to/operation.newer",
  "$here/$kind": "$to/event.yaml",
  "$here/node/internal/core/catalog/kinds/shipped/event@$version.yaml": "$here/$kind"
}}
JSON
echo "$to/overlay.json"
