#!/usr/bin/env bash
# Packs a built program into dist/, and prints the path of each file.
# The same commit and program give the same bytes.
set -euo pipefail
cd "$(dirname "$0")/../.."
if [ $# -lt 4 ]; then
	echo "usage: package.sh PROGRAM VERSION ARCH deb|rpm|tar.gz..." >&2
	exit 2
fi
program=$1
export VERSION=${2#v} ARCH=$3
shift 3
case "$VERSION" in [0-9]*) ;; *) VERSION="0~$VERSION" ;; esac
SOURCE_DATE_EPOCH=${SOURCE_DATE_EPOCH:-$(git log -1 --format=%ct 2>/dev/null || echo 0)}
FILES=$(mktemp -d)
export SOURCE_DATE_EPOCH FILES
trap 'rm -rf "$FILES"' EXIT
umask 022

docs=$FILES/usr/share/doc/fengqiao
install -D -m 0755 "$program" "$FILES/usr/bin/fengqiao"
install -D -m 0755 -t "$FILES/usr/sbin" packaging/kiosk/fengqiao-kiosk
install -D -m 0644 -t "$FILES/usr/lib/systemd/system" packaging/systemd/*
install -D -m 0644 -t "$FILES/usr/lib/udev/rules.d" packaging/udev/*
install -D -m 0644 LICENSE "$docs/copyright"
gzip -9nc ui/public/licences.txt >"$docs/licences.txt.gz"
# The completions are the same for every architecture. A program for another one cannot run here, so its source writes them.
writer=("$FILES/usr/bin/fengqiao")
if [ "$(go env GOHOSTOS)/$(go env GOHOSTARCH)" != "linux/$ARCH" ]; then
	writer=(env GOOS= GOARCH= go run ./cmd/fengqiao)
fi
# Debian's zsh reads vendor-completions, and that of other systems site-functions.
for file in bash-completion/completions/fengqiao fish/vendor_completions.d/fengqiao.fish \
	zsh/{vendor-completions,site-functions}/_fengqiao; do
	mkdir -p "$(dirname "$FILES/usr/share/$file")"
	"${writer[@]}" completion "${file%%[-/]*}" >"$FILES/usr/share/$file"
done
find "$FILES" -exec touch -d "@$SOURCE_DATE_EPOCH" {} +

mkdir -p dist
for format; do
	target=dist/fengqiao_${VERSION}_$ARCH.$format
	if [ "$format" = tar.gz ]; then
		tar -c -C "$FILES" --sort=name --owner=0 --group=0 --numeric-owner usr | gzip -n >"$target"
	else
		"$(go tool -C packaging/release -n nfpm)" package --config packaging/release/nfpm.yaml --packager "$format" --target "$target" >/dev/null
	fi
	echo "$target"
done
