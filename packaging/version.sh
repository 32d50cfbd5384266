#!/usr/bin/env bash
# Prints the version of the checked-out sources, such as 2026.12.26.412+gde1ca4a5:
# the day (UTC) of the newest commit, the number of commits, and the commit's hash.
# Neither the day nor the number can fall along a branch, so dpkg and rpm sort a
# later commit higher, without tags. Outside a git checkout it prints "dev".
set -euo pipefail
if ! hash=$(git rev-parse --short=8 HEAD 2>/dev/null); then
	echo dev
	exit
fi
day=$(TZ=UTC git log --format=%cd --date=format-local:%Y.%m.%d | sort | tail -n 1)
changed=
git diff --quiet HEAD || changed=.dirty
echo "$day.$(git rev-list --count HEAD)+g$hash$changed"
