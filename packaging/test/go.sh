#!/usr/bin/env bash
# go.sh PART: runs one part of the Go tests, and lists those that were skipped.
#
#   plain     everything that an ordinary user can run without the git history (`make test`)
#   system    what needs root, system packages or the built pages
#   releases  what needs the git history
#   race      concurrent code, under the race detector
#
# Every test belongs to exactly one of the first three parts.
set -euo pipefail
cd "$(dirname "$0")/../.."
part=${1:?usage: go.sh plain|system|releases|race}

system_packages=(./cmd/fengqiao ./node ./node/internal/assembly ./node/internal/feature/handoff ./packaging/lossyfs ./search ./ui)
system_tests=(
	# Mounted disks that are small, fail, or lose what was not synced.
	TestFaultPowerCut TestFaultSyncFails TestFaultHangingWrite TestFaultFullDisk TestFaultStoreWaitsForRoom TestFaultSyncEndsTheBox
	TestFaultWriteAfterAFailedSync
	TestWhatIsSyncedStaysAndTheRestMayGo TestUnsyncedNamesMayGo TestInjectedFaults TestSocketsWork
	TestNightlyBackupToAStick TestPulledWhileWriting TestIndexOnAFullDisk TestFullDiskStillBacksUpTheRecords
	# Other users, other programs, and the built pages.
	TestRootHandsOver TestCredentialOfSystemd TestRealProgramsOpenAnEncryptedPackage TestKeptPagesAreCurrent
)

# The detector slows a test about tenfold, so it runs only where goroutines share state. All tests of these packages do.
race_whole=(./cluster ./cluster/engine ./cluster/internal/{blobs,link,raftstore} ./node/internal/core/{audit,store}
	./node/internal/host/window ./search)
# In the large packages, add a test here if it has several goroutines use one box.
race_packages=(./node ./node/internal/assembly ./node/internal/host/httpapi ./node/internal/feature/wall ./node/internal/system/people)
race_tests=(
	# The writer, the committer and the change feed.
	TestRefusalWaitsForItsCause TestCarrierForgetsNothingNewer TestListsShowWhatIsAnswered TestStartServesWhatTheStoreLacks
	TestStreamsTellHowFarThingsGot TestI11OwnWordStaysVisible TestRestoreWithSheetAndStickAlone
	# People and background work that meet on one record.
	TestAcceptedEmergencyStaysInView TestFloodOfAlarms TestFloodOfStrangersLeavesTheDeskASlot TestRecallWaitsForItsMatter
	TestErasingDestroysKeys TestTwoOfficers TestSilentUpload TestDoor TestAllJobsRunWhilePeopleWork
	# Boxes that talk to each other and to the portal.
	TestBoxesThatWorkedAloneConverge TestSeatGoesHomeWhilePeopleWrite TestI13TownshipWorksOnWhileItsLineIsCut
	TestScanComesWithTheMatter TestWindowThroughABadDay
)

# pattern PACKAGES TEST... prints the expression that selects the tests. Each name must occur once, in one of the packages,
# because a test of that name elsewhere would be left out of one part and not run by the other.
pattern() {
	local packages=$1 defined name file
	shift
	defined=$(grep -r --include='*_test.go' --exclude-dir=node_modules '^func Test' cmd node cluster ui search backup packaging)
	for name; do
		file=$(grep ":func $name(" <<<"$defined" | cut -d: -f1)
		if [[ " $packages " != *" ./${file%/*} "* ]]; then
			echo "go.sh lists $name, which must exist once, in one of $packages. It is in: ${file:-no file}" >&2
			return 1
		fi
	done
	echo "^($(IFS='|' && echo "$*"))\$"
}

gotestsum=$(go tool -C packaging/lint -n gotestsum)
events=tmp/go-$part.json
# An ordinary user's machine may lack something, such as room on its disk. Everywhere else an unlisted skip is a failure.
strict=true
[ "$part" != plain ] || [ -n "${CI:-}" ] || strict=false
timeout=30m
[ "${FENGQIAO_SIZE:-}" != full ] || timeout=60m

# Many tests wait for elections and timers, so more of them run at once than there are cores. `make test` has run vet already.
run() {
	"$gotestsum" --format pkgname --format-hide-empty-pkg --hide-summary skipped --jsonfile "$events" -- \
		-count=1 -vet=off -p 3 -parallel 4 -timeout "$timeout" "$@"
	go run ./packaging/internal/skips -part "$part" -strict=$strict <"$events"
}

system=$(pattern "${system_packages[*]}" "${system_tests[@]}")
without_history=$(go list ./... | grep -v /packaging/released)

case $part in
plain)
	run -skip "$system" ./node ./node/internal/assembly $without_history # The longest start first, so that neither runs alone at the end.
	echo "The slowest Go tests:"
	"$gotestsum" tool slowest --num 10 --jsonfile "$events"
	;;
system) run -run "$system" "${system_packages[@]}" ;;
releases) run ./packaging/released/... ;;
race)
	# Tests that skip under -short (real processes, kills, power cuts) always run without the detector.
	export CGO_ENABLED=1
	if [ "${FENGQIAO_SIZE:-}" = full ]; then
		run -race -short $(grep -v node/internal/lib/extract <<<"$without_history") # The PDF reader is too slow under it.
		exit
	fi
	chosen=$(pattern "${race_packages[*]}" "${race_tests[@]}")
	run -race -short "${race_whole[@]}"
	run -race -short -run "$chosen" "${race_packages[@]}"
	;;
*) echo "go.sh: there is no part $part" >&2 && exit 2 ;;
esac
