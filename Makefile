# Builds, runs and tests Partita. Requires Go 1.26, Node 20 with npm, git and make.
GO ?= go
# Flags for "partita serve": make run ARGS="--addr 127.0.0.1:9000"
ARGS ?=
# The first seed and the number of seeds for "make swarm".
FROM ?= 1
SEEDS ?= 2000
# How long each test of "make soak" runs.
FOR ?= 1h
# These settings make the build reproducible: it does not depend on the path of the work tree, on its git status,
# or on an installed C compiler.
# Without data for debuggers, the first build is a tenth faster. Stack traces and profiles do not need that data.
export GOFLAGS := -buildvcs=false -trimpath -gcflags=all=-dwarf=false -ldflags=-w
export CGO_ENABLED := 0
# The compiler and the tests are faster if Go collects its garbage less often. A server does not get this.
build site test-packed test-vet test-go test-bare test-wasm test-swarm test-newest test-next: export GOGC := 400

# Without a target, make prints the help and does not start the server.
.DEFAULT_GOAL := help

.PHONY: help run dev build site npm-tools release generate test test-change test-all steps swarm soak lint fmt bench bench-wire bench-pauses size screenshots clean

help: ## this list
	@sed -n 's/^\([a-z-]*\):.*## /  make \1\t/p' Makefile | expand -t 20

run: build ## build everything and serve it on 127.0.0.1:8080
	./bin/partita serve $(ARGS)

dev: npm-tools ## serve the files as they are: what changes is built, and pages load themselves again
	$(GO) build -o bin/dev ./cmd/dev
	./bin/dev $(ARGS)

build: ## the program with the site inside: bin/partita
	@[ -d bin ] || echo "The first build compiles everything, which takes a minute or two."
	$(GO) run ./cmd/bundle
	$(GO) build -o bin/partita ./cmd/partita

site: npm-tools ## static/dist (scripts, styles and the WASM engine), and the npm packages that tests use
	$(GO) run ./cmd/bundle

# Installs the type checker, the formatter and the npm packages that tests import. "make run" and "make build" do
# not need them.
npm-tools:
	$(GO) run ./cmd/bundle -tools

release: ## programs, container images, the static site and the npm package, in release/
	$(GO) run ./cmd/bundle -pack
	$(GO) run ./cmd/release

generate: ## Go code of the templ pages, and what follows from the frame and from Kafka's messages
	$(GO) run ./cmd/generate
	$(GO) tool templ generate

swarm: ## run seeds that try to break the cluster: make swarm FROM=1 SEEDS=2000
	$(GO) run ./cmd/swarm --seed $(FROM) --seeds $(SEEDS)

soak: ## a class of 200 for an hour, and a server under attack for another: make soak FOR=10m
	PARTITA_SOAK=$(FOR) $(GO) test -count=1 -timeout 0 -v -run TestClassOf200 ./web/live/socket
	PARTITA_SOAK=$(FOR) $(GO) test -count=1 -timeout 0 -v -tags siege ./web/test/abuse

fmt: npm-tools ## format Go, templ, TypeScript and CSS
	gofmt -w $$(git ls-files --cached --others --exclude-standard '*.go' | grep -v _templ.go)
	$(GO) tool templ fmt web
	npm --prefix=web/ui run --silent fmt

bench: site ## figures, native, and WASM built as the page's engine is
	$(GO) test -timeout 2h -run '^$$' -bench . -benchmem ./...
	flags="$$($(GO) run ./cmd/bundle -flags)" && \
	GOOS=js GOARCH=wasm $(GO) test $$flags -timeout 2h -run '^$$' -bench . -benchmem \
		-exec="$$($(GO) env GOROOT)/lib/wasm/go_js_wasm_exec" ./engine/...

bench-wire: ## the wire protocol with real clients, against kfake: throughput, processor, memory, latency
	$(GO) test -tags bench -count=1 -timeout 4h -v -run TestBenchWire ./web/broker | grep -v -e '^=== ' -e '^ *---'

bench-pauses: ## the pauses of a rebalance at Apache Kafka, beside those of "Compare the protocols"
	$(INSTALL) kafka
	$(GO) test -tags bench -timeout 15m -run '^$$' -bench Pauses -benchtime 1x ./web/test/conformance

size: ## where the bytes of the WASM engine went, by package
	$(GO) run ./cmd/bundle -size

screenshots: site ## pictures of the pages and of every state of them, in screenshots/
	mkdir -p screenshots
	PARTITA_SCREENSHOTS=$(CURDIR)/screenshots $(GO) test -count=1 -v -run 'TestExtraScreenshots|TestStates|TestOneView' ./web/test/browser

clean: ## remove everything that was built
	rm -rf bin release screenshots web/ui/node_modules
	find static/dist -mindepth 1 ! -name .keep -delete

# Test steps. "make test-ui" runs one step, and make test STEPS="types go" runs and counts several.
STEPS ?= site types ui go
# The order of the steps in "make test-change". The FIRST steps install and build in parallel. Then the IN_TURN
# steps, which mostly wait, run one after another. The CPU-bound ASIDE steps run in parallel with them, at the
# lowest priority. "make test-all" adds the SLOW steps.
FIRST := install site
IN_TURN := types style source generated vet ui bare race kafka e2e
ASIDE := wasm
SLOW := swarm fuzz next newest siege packed release smoke e2e-extra slow-trials slow-stories slow-judge slow-siege slow-kafka slow-applications slow-hosts

LOGS := bin/check
SUBMAKE := env MAKEFLAGS= $(MAKE) --no-print-directory --silent
INSTALL := sh cmd/check/install.sh
# Go's test cache is off (-count=1), because it does not track the files and programs that some tests use.
SUM := $(GO) tool gotestsum --format pkgname --format-hide-empty-pkg --format-icons text --raw-command --
GOTEST := $(GO) test -json -count=1 -vet=off -timeout=15m
# Tests with real clients and browsers mostly wait, so more of them run at once than a machine has cores.
WAITING := -parallel=4
# Filters out the packages that are tested in separate steps.
OWN_STEP := grep -v -x -e partita/web/test/browser -e partita/web/test/conformance

test-site: npm-tools build #: the site and the program are built

test-packed: npm-tools #: the site is built as it is published, within its size budgets
	$(GO) run ./cmd/bundle -pack
	$(GO) build -o bin/partita ./cmd/partita
	$(SUM) $(GOTEST) -tags=packed -run='Budget|Anywhere' ./cmd/bundle

test-install: #: Chromium, LibreOffice, Kafka clients and Apache Kafka are installed
	$(INSTALL) browser office clients kafka junit

test-types: npm-tools #: TypeScript types of pages, workers and tests
	web/ui/node_modules/.bin/tsc --noEmit -p web/ui/tsconfig.json
	web/ui/node_modules/.bin/tsc --noEmit -p web/ui/tsconfig.worker.json
	web/ui/node_modules/.bin/tsc --noEmit -p web/ui/tsconfig.test.json

test-style: npm-tools #: TypeScript and CSS follow Biome's format and rules
	npm --prefix=web/ui run --silent lint

test-source: #: Go is formatted, and the code of templ pages is up to date
	$(SUM) $(GOTEST) -run=TestSourceIs ./cmd/check

test-generated: #: the code that cmd/generate writes is up to date
	$(GO) run ./cmd/generate -check

test-vet: #: go vet, native and WebAssembly
	$(GO) vet -tags=applications,bench,browsers,clients,hosts,office,packed,release,siege,slowhosts,swarm ./...
	GOOS=js GOARCH=wasm $(GO) vet ./engine/... ./wasm/...

test-ui: #: TypeScript tests
	rm -rf bin/ui
	$(GO) run ./cmd/bundle -tests bin/ui
	node --test --test-reporter=spec bin/ui/*.mjs >bin/ui/log 2>&1; status=$$?; grep -v '✔' bin/ui/log; exit $$status

# These tests play every lesson, setting or seed, or check the style of the source. The step "bare" runs them.
EXHAUSTIVE := TestCourse|TestGroupsCatchUp|TestNoClientSettingHoldsTimeStill|TestAccountOfRandomClasses|TestTraces|TestSameInWebAssembly|TestMemoryEstimateIsTrue|TestSourceIs.*|TestEngineIsDocumented|TestNoMachineInFiles
test-go: #: Go tests of every package, without the exhaustive runs
	$(SUM) $(GOTEST) $(WAITING) -short -skip='^($(EXHAUSTIVE))$$' $$($(GO) list -e ./... | $(OWN_STEP))

test-bare: #: all Go tests, with only the programs that the README asks for in PATH
	rm -rf bin/bare && mkdir -p bin/bare
	for name in go node npm git make sh env; do ln -s "$$(command -v $$name)" bin/bare/$$name || exit; done
	$(SUM) env PATH="$(CURDIR)/bin/bare" $(GOTEST) $(WAITING) $$($(GO) list -e ./... | $(OWN_STEP))

# Only the packages under web start goroutines, and web/site starts none. The race detector is ten times slower,
# hence -short.
test-race: #: live rooms under the race detector, with real Kafka clients
	$(INSTALL) compiler
	$(SUM) env CGO_ENABLED=1 $(GOTEST) $(WAITING) -race -short -skip=Budget -tags=clients $$($(GO) list -e ./web/... | $(OWN_STEP) -e 'partita/web/site/.*')

test-siege: #: a server is attacked on all its ports while honest visitors use it
	$(SUM) $(GOTEST) -tags=siege -skip=TestDoorOfRealCluster ./web/test/abuse

test-slow-trials: #: "What helps?" for every cause on 20 seeds: each remedy that works is done for real
	$(SUM) env PARTITA_SEEDS=20 $(GOTEST) -timeout=30m -run='^TestPromisesHold$$' ./engine/explain/remedy

test-slow-stories: #: 3,000 random rebalances: each headline agrees with its picture, and with what the consumers did
	$(SUM) $(GOTEST) -timeout=30m -run='^TestRandomStories$$' ./engine/room -story-rooms=300

test-slow-judge: #: all cheats against lessons and nights lose; all fair alternatives win, also with slow players
	$(SUM) env PARTITA_ALL_ATTEMPTS=1 $(GOTEST) -timeout=30m ./engine/course/grader

test-slow-siege: #: the raids on the door with all their sockets, also in front of a real cluster
	$(SUM) env PARTITA_SOAK=2m $(GOTEST) -tags=siege -run='^TestDoor' ./web/test/abuse

# These tests start Kafka's command-line tools hundreds of times, so they have a separate step.
SLOW_KAFKA := '^Test(ResetOffsets|ToolsEverywhere|ToolsByForm|Terminals)$$'
test-kafka: #: Apache Kafka as referee: its tools, and the same work done there and here
	$(INSTALL) kafka clients junit
	$(SUM) $(GOTEST) $(WAITING) -timeout=12m -skip=$(SLOW_KAFKA) ./web/test/conformance

test-slow-kafka: #: all cases of reset-offsets and of our tools, compared with Kafka's tools
	$(INSTALL) kafka clients
	$(SUM) $(GOTEST) $(WAITING) -timeout=15m -run=$(SLOW_KAFKA) ./web/test/conformance

test-slow-applications: #: Kafka Streams, Connect and Spring are killed and restarted, and give the same output as at Apache Kafka
	$(INSTALL) kafka applications
	$(SUM) $(GOTEST) $(WAITING) -tags=applications -run='^Test(ErrorPagesFollow)?Applications$$' ./web/test/conformance

# The site must be packed, as the step "packed" leaves it.
test-release: #: the release for this machine: its image and its npm package run, and the workflows are valid
	$(GO) run ./cmd/release -to bin/release -platforms "$$($(GO) env GOOS)/$$($(GO) env GOARCH)"
	$(GO) run github.com/rhysd/actionlint/cmd/actionlint@v1.7.12
	$(SUM) $(GOTEST) -tags=release -run=TestRelease ./web/test/browser

test-smoke: #: the pages in Firefox and WebKit
	$(INSTALL) other-browsers
	$(SUM) $(GOTEST) -tags=browsers -run=TestSmoke ./web/test/browser

# With -short the tests take only the first and the last of each list of sizes, languages and other cases.
test-e2e: #: the journeys of users, in Chromium
	$(INSTALL) office
	$(SUM) $(GOTEST) $(WAITING) -short -tags=office -skip='^TestExtra' ./web/test/browser

test-e2e-extra: #: the rarer paths in Chromium, and figures in the pages of authors' tools
	$(INSTALL) tools
	$(SUM) $(GOTEST) $(WAITING) -timeout=35m -short -tags=hosts -run='^Test(Extra|Hosts)' ./web/test/browser

test-slow-hosts: #: figures in pages of Docusaurus, Slidev and Quarto, which take minutes to install
	$(INSTALL) slow-tools
	$(SUM) $(GOTEST) -tags=slowhosts -run='TestDocusaurus|TestSlidev|TestQuarto' ./web/test/browser

# These tests are skipped in WebAssembly: they take minutes there and find nothing that the native run misses.
NATIVE_ONLY := TestTraces|TestMemoryEstimateIsTrue|Test.*WithTheHeap|TestMixerDrawsEveryCommand|TestFramesOfACrowdedWorldAllocateLittle|TestTimersFire|TestNoClientSettingHoldsTimeStill|TestNamedSettingsAreProved|TestStepsBothWays|TestEditedPastForks|TestCausesAndRemedies|TestARemovedCause.*|TestCourse|TestFairAlternativesWin|TestCheatsAreTold|TestNightsCanBeTried|TestNamedThingsAreDrawn
# A WebAssembly program has 12 kB for its arguments and environment, so it gets only these variables.
WASM_ENV := $(foreach v,PATH HOME TMPDIR GOGC GOPATH GOCACHE GOMODCACHE GOPROXY GOFLAGS GOTOOLCHAIN PARTITA_VECTORS,$${$v:+"$v=$$$v"})
test-wasm: #: the engine's tests as WebAssembly: the same golden files and digests
	$(SUM) env -i $(WASM_ENV) GOOS=js GOARCH=wasm $(GOTEST) -timeout=35m -short -skip='^($(NATIVE_ONLY))$$' \
		-exec="$$($(GO) env GOROOT)/lib/wasm/go_js_wasm_exec" $$($(GO) list -e ./engine/...)

test-swarm: #: 500 seeds try to break the cluster, and must find planted bugs
	$(SUM) env PARTITA_SEEDS=500 $(GOTEST) -timeout=35m -tags=swarm ./engine/simtest ./engine/explain/frame

# The Go proxy lists toolchains as v0.0.1-go1.27.5.linux-amd64. The pattern leaves out release candidates.
test-newest: #: the site is built with the newest released Go
	$(GO) build -o bin/bundle ./cmd/bundle
	newest=$$($(GO) list -m -versions golang.org/toolchain | tr ' ' '\n' | \
		sed -n "s/^v0.0.1-\(go[0-9.]*\)\.$$($(GO) env GOOS)-$$($(GO) env GOARCH)$$/\1/p" | sort -V | tail -n 1) && \
	echo "$${newest:?the Go proxy lists no toolchain for this machine (go env GOPROXY)}" && \
	GOTOOLCHAIN=$$newest bin/bundle -to bin/newest && \
	$(SUM) $(GOTEST) -exec="env GOTOOLCHAIN=$$newest" -run=TestPackedProgram ./cmd/bundle

test-next: #: lessons and figures with Kafka 5.0's default for group.protocol (KIP-1274)
	$(SUM) $(GOTEST) -ldflags=-X=partita/engine/client.unsaidProtocol=consumer -run='^Test(Course|First|Figures|Opening|Codes)$$' \
		./engine/course/lesson ./cmd/partita ./web/live/host ./web/site/page

test-fuzz: #: every fuzzer for a second
	GO="$(GO)" sh cmd/check/fuzz.sh

install-%:
	$(INSTALL) $*

# logged-STEP runs a step and keeps its output. It never fails: cmd/check reads the exit status from the log.
logged-%:
	@mkdir -p $(LOGS)
	@{ echo "== $*: $$(sed -n 's/^test-$*:.*#: //p' Makefile)"; start=$$(date +%s); $(SUBMAKE) test-$* 2>&1; \
		echo "== $*: exit $$? after $$(($$(date +%s) - start)) s"; } | tee $(LOGS)/$*.log

aside-%:
	@nice -n 19 $(SUBMAKE) logged-$* >/dev/null
	@cat $(LOGS)/$*.log

in-turn:
	@$(SUBMAKE) $(IN_TURN:%=logged-%)

# $(call finish,STEPS) lists the steps that were not run, and prints the summary line for STEPS.
define finish
@echo; echo "Not run:"
@for step in $(filter-out $1,$(FIRST) $(IN_TURN) $(ASIDE) $(SLOW)); do $(SUBMAKE) steps | grep "^  make test-$$step "; done
@echo "  by hand only: make bench, make bench-wire, make bench-pauses, make swarm, make soak, and go test ./web/test/browser for every size, theme and language"
@$(GO) run ./cmd/check $(1:%=$(LOGS)/%.log)
endef

test: ## the quick tests of every package; they need nothing else
	@rm -rf $(LOGS)
	@$(SUBMAKE) $(STEPS:%=logged-%)
	$(call finish,$(STEPS))

test-change: ## what a change must pass; installs on Debian what that needs: Chromium, LibreOffice, Java, Kafka clients, a C compiler
	@rm -rf $(LOGS)
	@$(SUBMAKE) -j2 $(FIRST:%=logged-%)
	@$(SUBMAKE) -j2 in-turn $(ASIDE:%=aside-%) IN_TURN="$(IN_TURN)"
	$(call finish,$(FIRST) $(IN_TURN) $(ASIDE))

test-all: ## that, and all other steps: the swarm, fuzzing, attacks, other browsers, the release, real applications and more
	@$(SUBMAKE) test-change IN_TURN="$(IN_TURN) $(SLOW)"

lint: ## types, vet, formatting, generated code
	@$(SUBMAKE) test STEPS="site types style source generated vet"

steps: ## the steps of the tests, each of which can be run alone
	@sed -n 's/^\(test-[a-z0-9-]*\):.*#: /  make \1\t/p' Makefile | expand -t 24
