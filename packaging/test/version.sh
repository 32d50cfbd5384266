#!/usr/bin/env bash
# Checks with dpkg and rpm themselves that versions sort upward.
set -euo pipefail
cd "$(dirname "$0")/../.."
version=$PWD/packaging/version.sh
if ! command -v rpm >/dev/null; then
	apt-get update -qq
	DEBIAN_FRONTEND=noninteractive apt-get install -y -qq --no-install-recommends rpm >/dev/null
fi

ascending() {
	if ! dpkg --compare-versions "$1" lt "$2" || [ "$(rpm --eval "%{lua:print(rpm.vercmp('$1', '$2'))}")" != -1 ]; then
		echo "version: $2 does not sort above $1" >&2
		exit 1
	fi
}

# The first two releases were packaged under their bare hashes.
ascending 1f844c2 "$("$version")"
ascending '0~de1ca4a5' "$("$version")"
ascending 2026.12.29.1333+g35a668dc "$("$version")"
ascending 2027.01.04.2011+gc2a23a44 "$("$version")"
ascending 2027.01.09.2448+g60224317 "$("$version")"

# Twelve commits include several on one day, one from a clock that was behind, and a new year.
scratch=$(mktemp -d)
trap 'rm -rf "$scratch"' EXIT
cd "$scratch"
git init -q
previous=0
for day in 2026-09-30 2026-10-01 2026-10-01 2026-03-01 2026-10-09 2026-10-10{,,,,,} 2027-01-01; do
	GIT_COMMITTER_DATE="${day}T12:00:00Z" git -c user.name=test -c user.email=test@fengqiao.invalid -c commit.gpgsign=false \
		commit -q --allow-empty -m commit
	current=$("$version")
	ascending "$previous" "$current"
	previous=$current
done
echo "version: dpkg and rpm sort it upward"
