# The front door: `make help`. Everything else is in tools/*.mk.
PREFIX ?= /usr/local
CARGO ?= cargo
CFLAGS ?= -O2
BUILD = $(or $(CARGO_TARGET_DIR),target)
OUT = $(BUILD)/release
TOOLS = $(BUILD)/tools
VERSION = $(shell sed -n 's/^version = "\(.*\)"/\1/p' Cargo.toml)
.PHONY: help demo check test generate lib install bench

help: ## this list
	@awk -F ':.*## ' '/^[a-z-]+:.*## / { printf "make %-13s %s\n", $$1, $$2 }' Makefile
	@echo "\nOf the rest, in tools/*.mk:"
	@awk -F ':.*## ' '/^[a-z-]+:.*## / { printf "make %-13s %s\n", $$1, $$2 }' tools/*.mk

demo: need-demo lib ## provoke the errors of a real dqlite node, and explain each
	gcc -std=gnu11 $(CFLAGS) -Wall -Wextra -Wpedantic -Werror -Iinclude -o $(OUT)/demo examples/dqlite.c $(OUT)/libderrno.a -ldqlite
	$(OUT)/demo

check: need-check ## the quick tests: format, generated files, lints, tables, headers
	$(CARGO) fmt --all --check
	@$(MAKE) -s generate CHECK=1
	@$(MAKE) -s lint
	$(CARGO) test -q -p derrno --all-features --no-fail-fast
	$(CARGO) test -q --workspace --no-fail-fast --test catalog --test tables --test own_tables --test wire --test documents -- --skip demo

test: need-test ## everything: also all 2^32 numbers, C, upstream, real servers, boards in QEMU
	$(CARGO) fmt --all --check
	@$(MAKE) -s generate CHECK=1
	@$(MAKE) -s -j test-build python fleet embedded node mysql site
	@DERRNO_BUILT=1 $(MAKE) -s -k -j test-live test-long test-others; passed=$$?; \
		cat $(BUILD)/test-live.log $(BUILD)/test-long.log; exit $$passed # one run shows every failure

# Tests always of the whole workspace: then all share one build of each crate, with the same features. With an example a
# program shares it too.
CARGO_BIN = $(CARGO) build -q --workspace --example tables --bin
# The tables of core, which all else reads, by a program that does without them: it builds also when they are stale.
TABLES = $(CARGO) run -q -p derrno-codes --no-default-features --example tables
generate: ## write every generated file, then read the diff; with CHECK=1 say what is stale
	tools/files $(if $(CHECK),--check)
	$(if $(CHECK),,$(TABLES))
	$(CARGO_BIN) derrno-generate $(if $(CHECK),|| { $(TABLES) -- --check; exit 1; })
	$(if $(CHECK),$(BUILD)/debug/examples/tables --check)
	$(BUILD)/debug/derrno-generate $(if $(CHECK),--check)
	$(if $(CHECK),,DERRNO_GENERATE=write) $(CARGO) test -q --workspace --no-fail-fast --test snapshots --test retry --test text --test cli generated

# The compiler's own arithmetic helpers leave the archive: a C compiler brings the same ones.
lib: ## the C library: target/clib/libderrno.a and libderrno.so
	$(CARGO) rustc -p derrno-ffi --profile clib --no-default-features --features all,log,panic-handler -- -C link-arg=-Wl,-soname,libderrno.so.0
	ar t $(BUILD)/clib/libderrno.a | sed '/^derrno\./d' | sort -u | xargs -r ar dD $(BUILD)/clib/libderrno.a

install: lib tool install-files ## headers, libraries, tool and manual below PREFIX=/usr/local
	@test -n "$(DESTDIR)" || ldconfig 2>/dev/null || true

bench: need-bench bench-programs ## what a lookup costs, beside its rivals: writes benches/RESULTS.md
	$(CARGO) run --release -p derrno-benches -- --write

.PHONY: test-build
test-build: lint
	RUSTDOCFLAGS="-D warnings" $(CARGO) doc --workspace --no-deps --all-features
	$(CARGO) test --workspace --no-run
	$(CARGO) test -q --workspace --no-run --test '*' # also those that `cargo test` leaves out
	@$(MAKE) -s lib CARGO_TARGET_DIR=$(BUILD)/scratch/library

# Real servers are mostly waited for, so they run beside the other tests, and many at a time. Two long suites take whatever
# core is idle.
TEST = env -u MAKEFLAGS $(CARGO) test --workspace --no-fail-fast
.PHONY: test-live test-long test-others
test-live:
	RUST_TEST_THREADS=6 $(TEST) --test live > $(BUILD)/$@.log 2>&1
test-long:
	nice $(TEST) --test exhaustive --test upstream > $(BUILD)/$@.log 2>&1
test-others:
	$(TEST)

# The C library alone: the tests' serde would bring std into it. In release, where a panic aborts.
.PHONY: lint
lint:
	$(CARGO) clippy -q --workspace --exclude derrno-ffi --all-targets --all-features -- -D warnings
	$(CARGO) clippy -q --release -p derrno-ffi --all-features -- -D warnings

# What is not here is installed, or named.
need-%: ; @tools/need $*

include tools/verify.mk tools/firmware.mk tools/site.mk tools/install.mk tools/measure.mk tools/release.mk
