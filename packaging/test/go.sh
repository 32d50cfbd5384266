#!/usr/bin/env bash
# go.sh PART: runs one part of the Go tests, and lists those that were skipped.
#
# A test says where it belongs by a mark, a line such as //test:long directly above its function.
#
#   plain     the tests without a mark (`make test`)
#   long      //test:long    takes several seconds, as most county and kill tests do
#   check     those, and //test:system, which needs root, system packages or the built pages
#   lint      //test:lint, and packaging/conventions: how sources and pages are written
#   samples   packaging/released: what earlier releases stored
#   baseline  packaging/released/baseline, which builds the last release from the git history
#   race      //test:race and the packages below, once more under the race detector
set -euo pipefail
cd "$(dirname "$0")/../.."
part=${1:?usage: go.sh plain|long|check|lint|samples|baseline|race}

# The detector slows a test about tenfold, so it runs only where goroutines share state. All tests of these packages do.
race_whole=(./cluster ./cluster/engine ./cluster/internal/{blobs,link,raftstore} ./node/internal/core/{audit,store}
	./node/internal/host/window ./search)

test_files=$(find cmd node cluster ui search backup packaging \( -name node_modules -o -name testdata \) -prune -o -name '*_test.go' -print)

# marked MARKS prints the expression that selects the tests with one of the marks, such as long|system.
marked() {
	local names
	names=$(awk -v mark="^//test:($1)\$" '$0 ~ mark { found = 1 } /^func / { if (found) print $2; found = 0 }' $test_files)
	echo "^($(cut -d'(' -f1 <<<"${names:?no test is marked $1}" | sort -u | paste -sd'|' -))\$"
}

# run_marked MARKS [FLAG...] also runs a test of the same name in another package, because `plain` leaves that out too.
run_marked() {
	local tests packages
	tests=$(marked "$1")
	packages=$(grep -lE "^func ${tests:1:${#tests}-2}\(" $test_files | sed 's|\(.*\)/.*|./\1|' | sort -u)
	run "${@:2}" -run "$tests" $packages
}

gotestsum=$(go tool -C packaging/lint -n gotestsum)
events=tmp/go-$part.json
# An ordinary user's machine may lack something, such as room on its disk. Everywhere else an unlisted skip is a failure.
strict=true
[[ $part != @(plain|long|lint) ]] || [ -n "${CI:-}" ] || strict=false
timeout=30m
[ "${FENGQIAO_SIZE:-}" != full ] || timeout=60m

# Go's result cache sees the test program, and the files and variables that a running test reads. It sees neither other programs
# nor new seeds or a shifted clock, so only `plain` uses it, and only with the usual settings.
count=-count=1
[ "$part" != plain ] || [ -n "${CI:-}${!FENGQIAO_*}" ] || [ "${RAPID_SEED:-}" != 1 ] || count=

# Boxes sync every write, which is slow and proves nothing here: lossy disks test what a sync keeps.
# So the tests write to memory where there is room. The samples and the browser tests stay on the disk.
has_memory() { grep -s ' /dev/shm ' /proc/mounts | grep -qv noexec && (($(df --output=avail -BG /dev/shm | tr -dc 0-9) >= 6)); }
if [[ $part != @(samples|baseline) && -z ${TMPDIR:-}${FENGQIAO_SIZE:-} ]] && has_memory; then
	export TMPDIR=/dev/shm
fi

# Many tests wait for elections and timers, so more of them run at once than there are cores. The long ones mostly wait.
parallel=4
[[ $part != @(long|check) ]] || parallel=12

# `make test` has run vet already.
run() {
	"$gotestsum" --format pkgname --format-hide-empty-pkg --hide-summary skipped --jsonfile "$events" -- \
		$count -vet=off -p 3 -parallel $parallel -timeout "$timeout" "$@"
	go run ./packaging/internal/skips -part "$part" -strict=$strict <"$events"
}

ordinary_packages() { go list ./... | grep -v -e /packaging/released -e /packaging/conventions; }

case $part in
plain)
	elsewhere=$(marked 'long|system|lint')
	packages=$(ordinary_packages)
	# The longest start first, so that none runs alone at the end.
	run -skip "$elsewhere" ./node ./node/internal/{assembly,host/httpapi,testkit/simulation} $packages
	echo "The slowest Go tests:"
	"$gotestsum" tool slowest --num 10 --jsonfile "$events"
	;;
long) run_marked long ;;
check) run_marked 'long|system' ;;
lint)
	run ./packaging/conventions
	run_marked lint
	;;
samples) run ./packaging/released ;;
baseline) run ./packaging/released/baseline ;;
race)
	# Tests that skip under -short (real processes, kills, power cuts) always run without the detector.
	export CGO_ENABLED=1
	if [ "${FENGQIAO_SIZE:-}" = full ]; then
		packages=$(ordinary_packages | grep -v node/internal/lib/extract) # The PDF reader is too slow under it.
		run -race -short $packages
		exit
	fi
	run -race -short "${race_whole[@]}"
	run_marked race -race -short
	;;
*) echo "go.sh: there is no part $part" >&2 && exit 2 ;;
esac
