#!/usr/bin/env bash
# race.sh COMMAND...: runs a `go test` command with the race detector.
#
# The detector slows a test about tenfold, so the gate uses it only where goroutines
# share state. FENGQIAO_SIZE=full takes every package. Tests that skip under -short
# (real processes, kills, power cuts) always run without it.
set -euo pipefail
cd "$(dirname "$0")/../.."
go_test=("$@" -race -short -parallel 4 -timeout 60m)

if [ "${FENGQIAO_SIZE:-}" = full ]; then
	# The PDF reader is too slow under the detector, and the tests of releases run other binaries.
	mapfile -t packages < <(go list ./... | grep -v -e node/extract -e packaging/released)
	exec "${go_test[@]}" "${packages[@]}"
fi

# All tests of these packages are about concurrency.
"${go_test[@]}" ./cluster ./cluster/{blobs,engine,link,raftstore} ./node/{audit,store} ./node/internal/window ./search

# In the large packages, add a test here if it has several goroutines use one box.
packages=(./node ./node/service ./node/httpapi ./node/internal/feature/wall)
tests=(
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
for name in "${tests[@]}"; do
	if ! git grep -q "^func $name(" -- "${packages[@]}"; then
		echo "race.sh lists $name, which does not exist" >&2
		exit 1
	fi
done
"${go_test[@]}" -run "^($(IFS='|'; echo "${tests[*]}"))\$" "${packages[@]}"
