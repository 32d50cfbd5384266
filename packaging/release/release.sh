#!/usr/bin/env bash
# Builds every package of a release into an emptied dist/, with an SBOM and checksums. `make release` calls it.
set -euo pipefail
cd "$(dirname "$0")/../.."
version=${1:?usage: release.sh VERSION ARCH...}
shift
rm -rf dist
for arch; do
	program=bin/$arch/fengqiao
	GOFLAGS= CGO_ENABLED=0 GOOS=linux GOARCH=$arch go build -trimpath -buildvcs=false -tags nomsgpack,builtpages \
		-ldflags "-s -w -X main.version=$version" -o "$program" ./cmd/fengqiao
	packaging/release/package.sh "$program" "$version" "$arch" tar.gz deb rpm
done
go run ./packaging/licences -sbom "$version" >"dist/fengqiao_$version.cdx.json"
cd dist
sha256sum -- fengqiao_* >SHA256SUMS
