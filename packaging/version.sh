#!/usr/bin/env bash
# Prints the version of the checked-out sources, or of the given commit, such as 2026.12.26.412+gde1ca4a5:
# the day (UTC) of the newest commit, the number of commits, and the commit's hash.
# Neither the day nor the number can fall along a branch, so dpkg and rpm sort a
# later commit higher, without tags. Outside a git checkout it prints "dev".
set -euo pipefail
commit=${1:-HEAD}
if [ $# = 0 ] && ! git rev-parse HEAD >/dev/null 2>&1; then
	echo dev
	exit
fi
hash=$(git rev-parse --short=8 "$commit")
day=$(TZ=UTC git log --format=%cd --date=format-local:%Y.%m.%d "$commit" | sort | tail -n 1)
changed=
[ $# != 0 ] || git diff --quiet HEAD || changed=.dirty
echo "$day.$(git rev-list --count "$commit")+g$hash$changed"
