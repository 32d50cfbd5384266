# Fengqiao: two commands matter. `make run` starts a demo county, and `make test` runs the tests that anybody can run.
# Neither needs root or git. `make check` and `make release-check` run the rest.
SHELL := /bin/bash
.DEFAULT_GOAL := help

VERSION ?= $(shell packaging/version.sh)
GO      ?= go
BIN     := bin/fengqiao
LDFLAGS := -s -w -X main.version=$(VERSION)
FOLDERS := cmd node cluster ui search backup packaging
SOURCES := $(shell find $(FOLDERS) \( -name node_modules -o -name dist \) -prune -o -type f ! -name '.*' -print)
UISRC   := $(filter-out ui/manual/% ui/e2e/% ui/pages.zip %.new %.go %.md,$(filter ui/%,$(SOURCES)))
DEMO    ?= tmp/demo

# The binary, the tests and the linters use one build setting, so that they share Go's build cache.
# Each is linked without debugging information, so the compiler writes none.
export CGO_ENABLED := 0
export GOFLAGS     += -trimpath -tags=nomsgpack -gcflags=all=-dwarf=false

# Compilers, linters and Go tests may use more memory, to collect garbage less often. The demo and the benchmarks run without this.
LESS_GC := GOGC=400 GOMEMLIMIT=1500MiB

# packaging/fetch.sh puts the font of PDF files there if the machine has none.
export XDG_DATA_DIRS := $(or $(XDG_DATA_DIRS),/usr/local/share:/usr/share):$(CURDIR)/tmp/share

# nomsgpack leaves out gin's MessagePack, and builtpages ui/pages.zip. release.sh has the same tags, packaging/licences the first.
TAGS := nomsgpack,builtpages

.PHONY: help run dev build ui weights pages pictures api deb release clean vuln setup font lint has-node
.PHONY: test test-vet test-go test-long test-ui test-full test-dates
.PHONY: check check-possible check-lint check-go check-samples check-race check-e2e
.PHONY: release-check has-baseline check-baseline check-deb check-macos check-modules check-ui
# Go knows best whether these are out of date.
.PHONY: $(BIN) $(BIN)-testclock bin/faults bin/newer bin/bench bin/countylog bin/benchpropose bin/benchsearch
.PHONY: faults faults-possible faults-box faults-county-1 faults-county-2 judges fuzz simulate
.PHONY: bench bench-routes bench-ui bench-county bench-search bench-scans bench-large bench-upgrade

help: ## show this list
	@awk -F':.*## ' '/^[a-z0-9-]+:.*## /{printf "  %-16s %s\n", $$1, $$2}' $(MAKEFILE_LIST)

# where a demo's first box and the pages of `make dev` listen
export BOX ?= 127.0.0.1:8080
PAGES      ?= 5173

run: ## start a demo county of five boxes; a second one: make run BOX=127.0.1.1:8080 DEMO=tmp/second
	@packaging/fetch.sh --optional weights font
	@echo "Building. The first time, this takes several minutes."
	@$(LESS_GC) $(GO) build -ldflags '$(LDFLAGS)' -o $(BIN) ./cmd/fengqiao
	@$(BIN) demo-county --data $(DEMO) --listen $(BOX)

dev: build ## a demo township, and its pages with hot reload at the address that Vite prints
	@trap 'kill 0' EXIT; $(BIN) demo --data tmp/dev --listen $(BOX) & cd ui && npx vite --port $(PAGES)

build: ui $(BIN) ## build the UI and the binary

ui: ui/dist/.built ## build the UI

has-node:
	@node -e 'process.exit(parseInt(process.versions.node) < 26 ? 1 : 0)' 2>/dev/null && \
		command -v npm >/dev/null || { echo "This needs Node 26 or later, with npm. make run does not." >&2; exit 1; }

ui/node_modules/.installed: ui/package-lock.json | has-node
	cd ui && npm ci --no-audit --no-fund --prefer-offline --loglevel=error
	@touch $@

# notices of what a release holds; the pages have them
ui/public/licences.txt: ui/node_modules/.installed go.mod go.sum $(filter packaging/licences/%,$(SOURCES))
	$(GO) run ./packaging/licences > $@.new && mv $@.new $@

ui/dist/.built: ui/node_modules/.installed ui/public/licences.txt $(UISRC)
	cd ui && npm run build
	@touch $@

weights: ## fetch the pinned weights for reading scans, which the binary embeds
	@packaging/fetch.sh weights

font:
	@packaging/fetch.sh font

$(BIN): ui weights
	$(LESS_GC) $(GO) build -tags $(TAGS) -ldflags '$(LDFLAGS)' -o $@ ./cmd/fengqiao

# $(AS_IF) DATE COMMAND runs a command whose Go programs believe in that date.
AS_IF := $(GO) run ./packaging/internal/at

# the binary of the browser tests, whose clock they set
$(BIN)-testclock: ui weights
	$(LESS_GC) $(AS_IF) +0d $(GO) build -tags $(TAGS) -ldflags '$(LDFLAGS)' -o $@ ./cmd/fengqiao

# $(call parts,PARTS) makes them in order, and then prints how long each took with what it had to build.
# A part such as a+b makes two targets side by side, so that one computes while the other waits.
parts = @mkdir -p tmp; for part in $(1); do \
		SECONDS=0; $(MAKE) --no-print-directory -j2 $${part//+/ } || exit 1; \
		printf '%s took %d:%02d\n' $$part $$((SECONDS / 60)) $$((SECONDS % 60)) > tmp/took-$$part; \
	done; echo; cat $(addprefix tmp/took-,$(1))

test: has-node ## format, vet, the Go tests, and the UI's types and unit tests; needs Go and Node, but neither root nor git
	$(call parts,test-vet+test-ui test-go)
	@echo "make test passed. Left to make check, which needs root on Debian: the other linters, long county and kill tests,"
	@echo "lossy disks, the stored samples, the race detector and browsers."

check: check-possible ## the linters, long tests, lossy disks, stored samples, race detector and browsers; installs system packages
	$(call parts,setup+ui check-go+check-lint check-samples check-race check-e2e)
	@echo "make check passed."

release-check: has-baseline check-possible ## the last release, the package and macOS; installs and removes the product
	$(call parts,setup+ui check-baseline check-deb check-macos check-modules check-ui)
	@echo "make release-check passed."

test-full: ## all three at full sizes, with new seeds and the race detector on every package, then `test-dates`
	FENGQIAO_SIZE=full RAPID_SEED=0 $(MAKE) test check release-check
	$(MAKE) test-dates

# New Year's Eve, 03:00, a shift change, and a year whose holidays are unknown
DATES ?= 2026-12-31T23:40:00+08:00 2026-09-17T03:00:00+08:00 2026-09-16T17:00:00+08:00 2043-09-16T10:00:00+08:00

test-dates: $(BIN)-testclock setup ## the Go and browser tests at each of DATES
	for date in $(DATES); do $(AS_IF) $$date $(MAKE) test-go test-long && (cd ui && AT=$$date npm run e2e) || exit 1; done

# whether this machine lets the tests mount a file system of their own
CAN_CUT := [ "$$(id -u)" = 0 ] && (exec 3<>/dev/fuse) 2>/dev/null

# Random examples are the same in every run, so a failure belongs to the
# change that made it; RAPID_SEED=0 looks for new ones.
export RAPID_SEED ?= 1

MODULES  := $(dir $(filter %/go.mod,$(SOURCES)))
RELEASES  = $(shell sed -n 's/.*{Commit: "\([0-9a-f]*\)", Level.*/\1/p' packaging/released/released.go)
tool      = $$($(GO) tool -C packaging/lint -n $(1))

test-vet: weights ## format and vet of Go
	@unformatted=$$(find $(FOLDERS) -name node_modules -prune -o -name '*.go' -exec "$$($(GO) env GOROOT)/bin/gofmt" -l {} +) && \
		test -z "$$unformatted" || { echo "not formatted: $$unformatted" >&2; exit 1; }
	$(LESS_GC) $(GO) vet ./...

test-ui: ui/node_modules/.installed ## the UI's types and unit tests
	cd ui && npm run types && npm test

test-go: weights font ## the Go tests that have no mark
	$(LESS_GC) packaging/test/go.sh plain

test-long: weights font ## the long county and kill tests, which need no root
	$(LESS_GC) packaging/test/go.sh long

check-possible: has-node
	@$(CAN_CUT) || { echo "This needs root and /dev/fuse. make test does not." >&2; exit 1; }

setup: ## install the Debian packages that `check` needs
	@packaging/test/install.sh

# They give way to the tests that run beside them in `check`.
check-lint: weights ui/node_modules/.installed ## the other linters, and the conventions of sources and pages
	nice $(GO) mod tidy -diff
	$(LESS_GC) nice packaging/test/go.sh lint
	$(LESS_GC) nice $(call tool,lint) ./...
	nice $(call tool,actionlint) .github/workflows/*.yml
	cd ui && nice npm run lint

check-go: ui setup font ## the long Go tests, and those that need root, system packages or the built pages
	$(LESS_GC) packaging/test/go.sh check

check-samples: ## what each release stored opens whole
check-race: font ## the race detector, on what packaging/test/go.sh selects
check-baseline: has-baseline font ## today's program beside the last release, which it builds
check-samples check-race check-baseline: check-%: weights
	$(LESS_GC) packaging/test/go.sh $*

check-e2e: $(BIN)-testclock setup ## browsers, end to end against real boxes
	cd ui && npm run e2e

check-deb: build setup ## the package: install, upgrade from the baseline, remove, data kept
	packaging/test/version.sh
	packaging/test/deb.sh

has-baseline:
	@git cat-file -e $(lastword $(or $(RELEASES),$(error released.go names no release))) 2>/dev/null || \
		{ echo "This needs release $(lastword $(RELEASES)) from the git history: clone it in full." >&2; exit 1; }

# Vet reads only the types of what it compiles, and no test shares the build for macOS.
check-macos: weights ## vet for macOS
	$(LESS_GC) GOOS=darwin $(GO) vet -gcflags='all=-N -l -dwarf=false' ./...

check-modules: weights ## the modules of tools and benchmarks are tidy and compile
	for module in $(MODULES); do $(GO) -C $$module mod tidy -diff && $(GO) -C $$module list -export all >/dev/null || exit 1; done
	$(GO) -C packaging/bench vet ./...

check-ui: ui ## two builds of the UI are equal
	cd ui && node scripts/twice.mjs

bin/faults: $(BIN)
	$(GO) build -o $@ ./packaging/faults

# the same sources as a later release, whose rules are one level newer and
# which brings a kind that needs them
bin/newer: $(BIN) packaging/faults/newer.sh
	$(GO) build -tags $(TAGS) -overlay "$$(packaging/faults/newer.sh tmp/newer)" \
		-ldflags '-s -w -X main.version=$(VERSION)-newer' -o $@ ./cmd/fengqiao

PROFILE ?= full

# 200 kills, 60 power cuts, full and hanging disks, thousands of flipped bits,
# counties of real boxes on bad lines; what came of it stands in tmp/faults.jsonl.
faults: ## kills, power cuts, bad disks and lines; needs /dev/fuse, /dev/net/tun and root
	$(call parts,faults-box faults-county-1 faults-county-2)

faults-possible:
	@$(CAN_CUT) || { echo "make faults: loss of unsynced writes needs /dev/fuse and root; without them nothing is proved" >&2; exit 1; }

faults-box: faults-possible $(BIN)-testclock setup ## the part of `faults` that runs as Go and browser tests
	$(GO) test -count=1 -timeout 10m ./cluster/... ./node/internal/core/audit ./node/unstable/identity ./packaging/lossyfs
	FENGQIAO_FAULTS=full $(GO) test -count=1 -timeout 30m ./cluster/internal/{order,raftstore} ./cluster/history ./node/domain
	FENGQIAO_FAULTS=full $(GO) test -count=1 -timeout 30m -run 'Linearizable|AttachmentOverAThinLine' ./cluster ./cluster/internal/link
	FENGQIAO_FAULTS=full $(GO) test -count=1 -timeout 60m -v -run 'Fault|OnlyVoter' ./node/internal/core/store ./node/internal/assembly ./node
	CGO_ENABLED=1 $(GO) test -count=1 -race -short -timeout 60m ./node/internal/assembly ./node/internal/{core,model,system,feature,host}/...
	FENGQIAO_SEARCH_CASES=600 $(GO) test -count=1 -timeout 30m -run 'Damage' ./search
	FENGQIAO_SEARCH_CASES=200 $(GO) test -count=1 -timeout 30m -run 'Kill' ./search
	cd ui && FENGQIAO_FAULTS=full WALKS=night,outbox,county npm run e2e

faults-county-1: ## the first half of the county scenarios of `faults`
faults-county-2: ## the second half
faults-county-1 faults-county-2: faults-county-%: faults-possible bin/faults bin/newer
	bin/faults -profile $(PROFILE) -half $* -newer bin/newer -ledger tmp/faults.jsonl

DURATION ?= 20m

simulate: weights font ## a simulated county: fourteen months, and short histories for DURATION; SEED=n sets the first seed
	mkdir -p tmp
	cd node/internal/testkit/simulation && $(LESS_GC) $(GO) test -vet=off -timeout 0 -run 'TestSimulation|TestFourteenMonths' \
		-simulate $(DURATION) -seed $(or $(SEED),0) -report "$(CURDIR)/tmp/annual-report.html"

FUZZTIME ?= 10m

fuzz: weights ## fuzz the parsers that outsiders can reach, each for FUZZTIME
	packaging/test/fuzz.sh $(FUZZTIME)

bin/bench: $(BIN)
	cd packaging/bench && $(GO) build -o ../../$@ .

BENCH ?= tmp/bench

JUDGES := khal slapd sip-tester poppler-utils poppler-data ruby ruby-httparty ruby-rspec libmoo-perl libmoox-types-mooselike-perl \
	libxml-simple-perl libwww-perl libdatetime-format-w3cdtf-perl libpath-tiny-perl libtry-tiny-perl kannel kannel-extras python3-aiosmtpd \
	mosquitto mosquitto-clients rsyslog rsyslog-gnutls rsyslog-openssl qemu-user-static

# OPEN311_VALIDATOR and FIXMYSTREET name checkouts of SeeClickFix/open311-validator and mysociety/fixmystreet
judges: build setup ## what others judge, fetched for it: the public window, the door for machines, gateways, syslog, PDF/A, NEON
	@dpkg -s $(JUDGES) >/dev/null 2>&1 || DEBIAN_FRONTEND=noninteractive apt-get install -y -qq --no-install-recommends $(JUDGES) >/dev/null
	cd packaging/judges && npm ci --silent --ignore-scripts && node door.mjs && node gateway.mjs && node mqtt.mjs && node window.mjs
	cd packaging/judges && node syslog.mjs
	packaging/judges/pdfa.sh
	packaging/judges/kernels.sh

bench: bin/bench ## durable creates beside PocketBase; with BEFORE=PROGRAM, these and the desk's pages beside an earlier release
	bin/bench create -binary $(BIN) -dir $(BENCH) $(if $(BEFORE),-before $(BEFORE))
	$(if $(BEFORE),bin/bench lists -binary $(BIN) -dir $(BENCH) -before $(BEFORE) -records 100000 -queries 300)

bench-routes: bin/bench ## every read route as each role, on a township and its county, at 10,000 and 100,000 records
	bin/bench routes -binary $(BIN) -dir $(BENCH) -records 100000

MINUTES ?= 3

# memory of a wall that hangs for months (MINUTES=15), frames without WebGL,
# weak PCs, a long list, alarm to picture
bench-ui: build setup ## screens against their budget
	cd ui && node e2e/latency.mjs && MINUTES=$(MINUTES) node e2e/bench.mjs

bin/countylog:
	cd packaging/bench && $(GO) build -o ../../$@ ./countylog

# also creates with a line and without, one operation on its way to all, an idle
# line, healing
bench-county: bin/countylog bin/faults ## the county's log beside etcd
	bin/countylog -dir $(BENCH)
	bin/faults -profile hour -only creates,lone-operation,idle-line,catch-up,three-days

bin/benchpropose:
	$(GO) build -o $@ ./node/internal/testkit/benchpropose

bin/benchsearch:
	cd packaging/bench && $(GO) build -o ../../$@ ./search

# records of each run; a million take an hour and 10 GB
SIZES ?= 10000 100000 1000000
PEERS := liblucene8-java default-jdk-headless python3-xapian postgresql python3-psycopg2

# up to 100,000 records also beside SQLite, PostgreSQL and Xapian
bench-search: bin/benchsearch ## search beside Lucene (SIZES="10000 100000"); figures go to packaging/bench/README.md
	@dpkg -s $(PEERS) >/dev/null 2>&1 || apt-get install -y -qq --no-install-recommends $(PEERS) >/dev/null
	for n in $(SIZES); do \
		others=lucene; [ $$n -gt 100000 ] || others="lucene sqlite postgresql xapian"; \
		bin/benchsearch -dir $(BENCH)/search -records $$n -peers "$$others" || exit 1; \
	done

# a folder with a Python that has onnxruntime; micromamba makes it from conda-forge
ONNXRUNTIME ?= tmp/onnxruntime

bench-scans: weights font ## reading generated scans, beside onnxruntime
	@test -x $(ONNXRUNTIME)/bin/python || \
		micromamba create -y -q -p $(abspath $(ONNXRUNTIME)) -c conda-forge python=3.11 onnxruntime=1.26 numpy
	$(GO) build -o bin/readpages ./node/internal/testkit/readpages
	cd packaging/bench && $(GO) build -o ../../bin/benchscans ./scans
	bin/benchscans -dir $(BENCH)/scans -python $(ONNXRUNTIME)/bin/python -weights node/internal/lib/ocr/weights/*.tgz

bench-large: bin/bench setup ## a box of a million records, made once in tmp/bench (30 GB): start, memory, backup
	bin/bench seed -binary $(BIN) -dir $(BENCH)
	bin/bench ready -binary $(BIN) -dir $(BENCH) -runs 3
	bin/bench memory -binary $(BIN) -dir $(BENCH)
	for n in 100000 1000000; do bin/bench backup -binary $(BIN) -dir $(BENCH) -records $$n || exit 1; done
	FENGQIAO_RECORDS=1000000 $(GO) test -run '^$$' -bench Figures -timeout 30m ./node/internal/feature/assessment
	cd ui && DATA=$(abspath $(BENCH))/box-1000000/box PARTS=clicks node e2e/bench.mjs

.PHONY: bench-jobs
bench-jobs: bin/bench ## long jobs at 10,000 and 100,000 records, and an officer's creates meanwhile
	bin/bench jobs -binary $(BIN) -dir $(BENCH) -records 100000

RECORDS ?= 1000000

bench-upgrade: bin/bench ## the first start on a million records that each release has written (30 GB in tmp/bench)
	for release in $(RELEASES); do \
		packaging/bench/seed-release.sh $$release $(BENCH)/$$release $(RECORDS) && \
		bin/bench upgrade -binary $(BIN) -dir $(BENCH)/$$release -records $(RECORDS) && rm -r $(BENCH)/$$release/work || exit 1; \
	done

# a copy of it serves without a network: VULNDB=file:///path
VULNDB ?= https://vuln.go.dev

vuln: ## known weaknesses of what is built in; needs their public database
	$$($(GO) tool -C packaging/lint -n govulncheck) -db $(VULNDB) ./...

lint: test-vet check-lint ## Go and pages

pages: ui ## keep the built pages beside the sources, for `make run` and `go install`; at the end of a piece of work on them
	$(GO) test ./ui -run TestKeptPagesAreCurrent -update

pictures: $(BIN)-testclock setup ## have the browser tests take the pictures of the manual and the README again
	cd ui && MANUAL_PICTURES=1 npm run e2e

api: ui/node_modules/.installed ## write the OpenAPI document and the TypeScript types from the routes
	$(GO) test ./node/internal/host/httpapi -run TestOpenAPI -update
	cd ui && npm run api

deb: build ## a Debian package in dist/
	packaging/release/package.sh $(BIN) $(VERSION) $$($(GO) env GOARCH) deb

ARCHS ?= amd64 arm64 loong64

release: ui weights ## tarballs, deb and rpm for every architecture in dist/, with an SBOM and checksums
	packaging/release/release.sh $(VERSION) $(ARCHS)

clean: ## remove what was built and the demo's data
	rm -rf bin dist tmp ui/dist
