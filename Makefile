# Everything that one does with Partita. It takes Go 1.26, Node 20 with npm, git and make.
GO ?= go
# Flags for "partita serve": make run ARGS="--addr 127.0.0.1:9000"
ARGS ?=
# The seeds of "make swarm".
FROM ?= 1
SEEDS ?= 2000
# How long "make soak" goes on.
FOR ?= 1h
# The build is the same wherever the work tree is, whether or not it is clean, and whether or
# not there is a C compiler.
export GOFLAGS := -buildvcs=false -trimpath
export CGO_ENABLED := 0

# make without a word does not serve.
.DEFAULT_GOAL := help

.PHONY: help run dev build site npm-tools release generate test test-change test-all test-kafka swarm soak lint fmt bench bench-wire size screenshots clean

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

# The type checker, the formatter and what tests import. "make run" and "make build" do not need them.
npm-tools:
	$(GO) run ./cmd/bundle -tools

release: ## programs for Linux, macOS and Windows, and the site as files, in release/
	$(GO) run ./cmd/bundle -release release

generate: ## Go code of the templ pages, and what follows from the frame and from Kafka's messages
	$(GO) run ./cmd/generate
	$(GO) tool templ generate

test: ## the tests that need nothing else
	$(GO) run ./cmd/check

test-change: ## what a change must pass; installs on Debian what that needs: browsers, Java, Kafka clients, Jupyter, a C compiler
	$(GO) run ./cmd/check change

test-all: ## that, and what takes longest: tools of authors that are a thousand packages
	$(GO) run ./cmd/check all

test-kafka: ## Apache Kafka as referee: its tools, and the same work done there and here
	$(GO) run ./cmd/check referee

swarm: ## run seeds that try to break the cluster: make swarm FROM=1 SEEDS=2000
	$(GO) run ./cmd/partita trace --seed $(FROM) --seeds $(SEEDS)

soak: ## a class of 200 for an hour, and a server under attack for another: make soak FOR=10m
	PARTITA_SOAK=$(FOR) $(GO) test -count=1 -timeout 0 -v -run TestClassOf200 ./web/live
	PARTITA_SOAK=$(FOR) $(GO) test -count=1 -timeout 0 -v -tags siege ./web/siege

lint: ## types, vet, formatting, generated code
	$(GO) run ./cmd/check site types style vet format templ twice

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
	$(GO) test -tags bench -count=1 -timeout 4h -v -run TestBenchWire ./web/kafka | grep -v -e '^=== ' -e '^ *---'

size: ## where the bytes of the WASM engine went, by package
	$(GO) run ./cmd/bundle -size

screenshots: site ## pictures of the pages and of every state of them, in screenshots/
	mkdir -p screenshots
	PARTITA_SCREENSHOTS=$(CURDIR)/screenshots $(GO) test -count=1 -v -run 'TestScreenshots|TestStates|TestCrowd|TestOneView|TestTroubles' ./web/e2e

clean: ## remove everything that was built
	rm -rf bin release screenshots web/ui/node_modules
	find static/dist -mindepth 1 ! -name .keep -delete
