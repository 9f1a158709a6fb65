# The test tiers and their setup; see README.md in this directory.
.PHONY: fmt test verify release-check safety soak setup-test setup-verify compare wheel fuzz picture

# `make test` runs these test targets and the live scenarios for these systems. `make verify` runs all the others, and
# reruns the NATS and ZooKeeper scenarios against the current server releases.
TEST_SUITES = extended
TEST_SYSTEMS = dqlite nats zookeeper
VERIFY_SUITES = $(CARGO) metadata --no-deps --format-version 1 | python3 -c 'import json, sys; print(*( \
	"--test=" + target["name"] for package in json.load(sys.stdin)["packages"] for target in package["targets"] \
	if target["kind"] == ["test"] and not target["test"] and target["name"] not in sys.argv))' $(TEST_SUITES) live

# The slowest tests of the `verify` suite, which only `make release-check` runs. They cover packaging, other toolchains and
# HALs, and all 2^32 numbers of the related systems whose codes are sparse.
RELEASE_CHECKS = commands:: features:: oldest_rust:: install::readme:: install::rehearsal:: install::release:: a_debian_package \
	firmware::esp32c3:: the_flash_drivers_of_embassy_nrf the_smallest_profile \
	inline_lookup_agrees_with_the_library_for_every_number \
	$(patsubst %,exhaustive::%::,coap errno esp gai littlefs mbedtls modem mosquitto mqtt sqlstate tls_alert wifi)

# Runs the rest of the line, and prints its time under the name that comes first.
STEP = tests/step
TEST = env -u MAKEFLAGS -u MAKELEVEL $(CARGO) test --no-fail-fast
# Live tests spend most of their time waiting for servers, so they use more threads than there are cores.
LIVE_THREADS ?= 6
LIVE = $(TEST) --test live -- --test-threads=$(LIVE_THREADS)

# Lists the files with the extensions $(1), except for generated ones and for templates, whose placeholders are not C.
hand_written = $$(grep -rLE 'do not edit|@[A-Z_]+@' $(patsubst %,--include='*.%',$(1)) --exclude-dir=target --exclude-dir=build \
	--exclude-dir=amalgamation benches bindings docs examples ffi include systems tests tools)
RUFF = $(PYTHON)/bin/ruff
FORMAT_C = clang-format-19 $(call hand_written,c h cpp hpp)
format_java = java $(patsubst %,--add-exports=jdk.compiler/com.sun.tools.javac.%=ALL-UNNAMED,api code file main parser tree util) \
	-cp '$(JARS)/formatter/*' com.palantir.javaformat.java.Main --aosp --skip-sorting-imports --skip-reflowing-long-strings \
	$(1) $(call hand_written,java)

fmt: ## format the Rust, C, C++, Python, Java and Go sources
	@$(SETUP) format
	@$(MAKE) -s $(PYTHON)/done $(JARS)/done
	for manifest in $$(git ls-files '*Cargo.lock' | sed 's/lock$$/toml/'); do $(CARGO) fmt --all --manifest-path $$manifest || exit; done
	$(FORMAT_C) -i
	$(RUFF) check -q --select I --fix
	$(RUFF) format -q
	$(call format_java,--replace)
	gofmt -w $$(git ls-files '*.go')

# A new lint must not fail a user's tests, so lints are errors only with the workspace's `rust-version`. With other versions
# they are capped, because some are errors by default. Cargo has the major and minor version of its toolchain's compiler.
LINT_RUST = $(shell sed -n 's/^rust-version = "\([0-9]*\.[0-9]*\).*/\1/p' Cargo.toml)
LINT_FLAGS = $(if $(filter $(LINT_RUST).%,$(shell $(CARGO) --version)),-D warnings,--cap-lints warn)

test: ## run `cargo test`, the lints, and the tests for C, C++, Python, one board, dqlite, NATS and ZooKeeper
	$(STEP) setup-test $(MAKE) --no-print-directory setup-test
	$(CARGO) fmt --all --check
	$(FORMAT_C) --dry-run --Werror
	$(RUFF) format --check
	$(RUFF) check
	$(STEP) clippy $(CARGO) clippy -q --workspace --all-targets --all-features -- $(LINT_FLAGS)
	@# --all-targets omits the suites that have `test = false`.
	$(STEP) 'clippy, other suites' $(CARGO) clippy -q --workspace --test '*' --all-features -- $(LINT_FLAGS)
	RUSTDOCFLAGS="$(LINT_FLAGS)" $(STEP) rustdoc $(CARGO) doc -q --workspace --no-deps --all-features
	$(STEP) 'cargo test' $(TEST)
	$(STEP) '$(TEST_SUITES)' $(TEST) $(TEST_SUITES:%=--test=%)
	$(STEP) 'live, Debian' $(LIVE) $(TEST_SYSTEMS:%=systems::%::)

LYCHEE = $(BUILD)/conda/bin/lychee --offline --include-fragments --no-progress
# Nothing else in CI compiles the fuzz targets. A check links nothing, so the variable saves building libFuzzer.
CHECK_FUZZ = env CUSTOM_LIBFUZZER_PATH=/dev/null $(CARGO) check -q --locked --manifest-path tests/fuzz/Cargo.toml --target-dir $(BUILD)

# Every step runs even if an earlier one fails, so that one long run shows all failures. `cargo test` already
# finds stale files; the check here shows that the generator builds without the tables that it writes.
verify: ## run the tests for other servers, the fault matrix and explorer, upstream checks, all boards and installation
	$(STEP) setup-verify $(MAKE) --no-print-directory setup-verify
	$(STEP) generator $(CARGO) xtask generate --check
	$(call format_java,--dry-run --set-exit-if-changed)
	$(BUILD)/conda/bin/actionlint .github/workflows/*.yml
	$(LYCHEE) $$(git ls-files '*.md')
	$(BUILD)/conda/bin/cargo-deny --log-level error --workspace --all-features check licenses bans sources
	failed=; suites=$$($(VERIFY_SUITES)) && test -n "$$suites" || exit; \
	$(STEP) suites $(TEST) $$suites -- $(RELEASE_CHECKS:%=--skip %) || failed="$$failed suites"; \
	DERRNO_SERVERS=current $(STEP) live $(LIVE) --skip systems::dqlite:: || failed="$$failed live"; \
	$(STEP) matrix $(PYTHON)/bin/python tests/suites/matrix || failed="$$failed matrix"; \
	$(STEP) explorer $(PYTHON)/bin/python tests/suites/explore || failed="$$failed explorer"; \
	$(STEP) core $(TEST) -p derrno --all-features || failed="$$failed core"; \
	$(STEP) cli $(TEST) -p derrno-cli --all-features || failed="$$failed cli"; \
	$(STEP) site $(TEST) -p derrno-site || failed="$$failed site"; \
	$(STEP) 'fuzz targets' $(CHECK_FUZZ) || failed="$$failed fuzz-targets"; \
	test -z "$$failed" || { echo "make verify: failed:$$failed" >&2; exit 1; }

release-check: setup-verify ## run the slowest checks of packaging and of the related systems (not in CI)
	$(TEST) --test verify -- $(RELEASE_CHECKS)
	for series in $(NATS_SERIES); do $(MAKE) -s $(GO)/nats-$$series/nats-server || exit; done
	for series in $(NATS_SERIES) ""; do DERRNO_NATS=$$series $(PYTHON)/bin/python systems/nats/live/releases.py || exit; done
	$(MAKE) -s $(JARS)/old-clients.done && PYTHONPATH=tests/programs/python $(PYTHON)/bin/python -B tests/programs/java/check.py oldest
	for calls in derrnonats derrnozk; do GOMODCACHE=$(abspath $(GO))/modules go mod download -C bindings/go/$$calls -modcacherw || exit; done
	$(PYTHON)/bin/python $(PIP_INSTALL) --upgrade --target $(BUILD)/python-oldest -r tests/setup/requirements-oldest.txt
	DERRNO_PYTHON_CLIENTS=$(abspath $(BUILD))/python-oldest $(LIVE) the_nats_py_wrappers the_kazoo_wrapper
	DERRNO_SERVERS=current $(LIVE) --ignored go::the_oldest_clients
	$(PYTHON)/bin/python tests/suites/explore --events 3

safety: setup-test setup-servers ## check the safety rules of Rust, C, Go and Java against each other and against the model
	$(TEST) -q --lib --test default --test extended --test verify -- retry:: retry_c::the_c_state vendor::both_providers_conform agrees_with_rust

compare: ## list the new, removed and renamed codes of SYSTEM, in its pinned packages or in the checkout SOURCE
	@test -f systems/$(SYSTEM)/upstream/mod.rs || { echo "usage: make compare SYSTEM=nats [SOURCE=../nats-server]" >&2; exit 2; }
	@$(MAKE) -s setup-verify
	@DERRNO_SYSTEM=$(SYSTEM) DERRNO_SOURCE="$(abspath $(SOURCE))" $(TEST) -q --test upstream -- --nocapture \
		$(if $(SOURCE),--ignored source::checkout,systems::$(SYSTEM)::)

PYTHON = $(BUILD)/python
PIP_INSTALL = -m pip install -q --disable-pip-version-check --no-compile --no-deps
WHEEL = $(BUILD)/wheels/derrno-*.whl
BOARD_TARGETS = thumbv6m-none-eabi thumbv7m-none-eabi thumbv7em-none-eabihf riscv32imac-unknown-none-elf
OTHER_TARGETS = riscv32imc-unknown-none-elf x86_64-pc-windows-gnu $(WASM)

setup-test: ## install the dependencies of `make test`, so that you can run single tests with cargo
	@$(SETUP) test
	@$(SETUP) $(call add_targets,thumbv7m-none-eabi)
	@$(MAKE) -s lib wheel
	$(PYTHON)/bin/python $(PIP_INSTALL) --force-reinstall $(WHEEL)

setup-verify: setup-test setup-servers ## install the dependencies of `make verify`
	@$(SETUP) verify $(call add_targets,$(BOARD_TARGETS)) $(call build_std,$(OTHER_TARGETS))
	@$(SETUP) --into $(BUILD)/rust-1.85 oldest-rust
	@$(SETUP) --into $(FIRMWARE)/lua lua-source
	@$(MAKE) -s $(PYTHON)/verify.done $(addprefix $(BUILD)/,$(addsuffix /done,fleet embedded node printers)) \
		$(TOOLS)/bin/defmt-print $(TOOLS)/bin/flip-link $(MQTT)/upstream.a site $(CLIB)/THIRD-PARTY-LICENSES \
		$(BUILD)/conda/done $(BUILD)/gxx/done $(BUILD)/renode/done
	@$(FREERTOS) sources
	$(BUILD)/fleet/bin/python $(PIP_INSTALL) --force-reinstall $(WHEEL)
	$(CARGO) build -q -p derrno-cli --all-features
	install $(BUILD)/debug/derrno $(TOOLS)/bin/derrno

# An unoptimized wheel for the tests. The release workflow builds the optimized ones.
wheel: $(PYTHON)/done
	rm -f $(WHEEL)
	$(PYTHON)/bin/maturin build -q --profile dev -m bindings/python/Cargo.toml --target-dir $(BUILD) -o $(BUILD)/wheels \
		--config profile.dev.package.derrno-codes.opt-level=0

$(PYTHON)/done: tests/setup/requirements.txt
	@$(SETUP) python
	python3 -m venv $(PYTHON)
	$(PYTHON)/bin/python $(PIP_INSTALL) -r $<
	touch $@

$(PYTHON)/verify.done: tests/setup/requirements-verify.txt | $(PYTHON)/done
	$(PYTHON)/bin/python $(PIP_INSTALL) --ignore-requires-python -r $<
	touch $@

$(BUILD)/fleet/done: examples/fleet/requirements.txt
$(BUILD)/fleet/done $(BUILD)/embedded/done: $(BUILD)/%/done: tests/setup/requirements-%.txt
	python3 -m venv $(@D)
	$(@D)/bin/python $(PIP_INSTALL) -r tests/setup/requirements-$*.txt
	touch $@

$(BUILD)/node/done: tests/setup/package.json tests/setup/package-lock.json
	@node -e 'process.exit(parseInt(process.versions.node) < 20 ? 1 : 0)' || \
		{ echo "Playwright needs Node.js 20 or later, and Debian has 18: install it (see nodejs.org) and put it on the PATH" >&2; exit 1; }
	mkdir -p $(@D)
	cp $^ $(@D)
	cd $(@D) && npm ci --loglevel=error --no-audit --no-fund --ignore-scripts
	touch $@

$(BUILD)/printers/done: systems/packages.toml | $(PYTHON)/done
	$(PYTHON)/bin/python -B tests/suites/upstream/packages.py
	touch $@

# These tools are installed as prebuilt binaries, because they would take minutes to compile.
$(BUILD)/conda/done $(BUILD)/gxx/done $(BUILD)/renode/done: $(BUILD)/%/done: tests/setup/%.txt
	@command -v micromamba > /dev/null || \
		{ echo "$$(echo $$(cat $<)) must be installed from conda-forge: install micromamba (see mamba.readthedocs.io) and put it on the PATH" >&2; exit 1; }
	rm -rf $(@D)
	micromamba create -y -q -p $(abspath $(@D)) -c conda-forge --file $<
	touch $@

$(TOOLS)/bin/defmt-print:
	CARGO_PROFILE_DEV_DEBUG=0 $(CARGO) install -q --debug --target-dir $(BUILD) --root $(TOOLS) defmt-print --version 1.2.0 --locked

# flip-link runs rust-lld, which Debian's Rust lacks. A toolchain's own rust-lld takes precedence over the link.
$(TOOLS)/bin/flip-link:
	CARGO_PROFILE_DEV_DEBUG=0 $(CARGO) install -q --debug --target-dir $(BUILD) --root $(TOOLS) flip-link --version 0.1.12 --locked
	ln -sf /usr/bin/ld.lld-22 $(@D)/rust-lld

SOAK_SYSTEMS ?= $(patsubst systems/%/live/soak.py,%,$(wildcard systems/*/live/soak.py))
SOAK_JOBS ?= 3
soak: setup-verify ## check verdicts and recipes on real servers under random faults; rewrites tests/suites/soak/RESULTS.md (not in CI)
	printf '%s\n' $(SOAK_SYSTEMS) | xargs -P $(SOAK_JOBS) -I SYSTEM \
		sh -c '$(PYTHON)/bin/python tests/suites/soak SYSTEM --record $(SOAK_OPTIONS) || { echo "make soak: failed: SYSTEM" >&2; exit 1; }'; \
	status=$$?; $(PYTHON)/bin/python tests/suites/soak table && exit $$status

# Fuzzes each decoder for FUZZ_SECONDS, and the Rust and C retry engines together for FUZZ_STEPS steps (at least 1000 per
# run).
FUZZ = $(BUILD)/fuzz
FUZZ_SECONDS ?= 20
FUZZ_STEPS ?= 100000000
fuzz: $(TOOLS)/bin/cargo-fuzz ## fuzz the decoders, scan and the retry engine (not in CI)
	$(CARGO) run -q -p derrno-tests --bin seeds $(FUZZ)/corpus
	for target in $$(cd tests/fuzz/fuzz_targets && ls | sed 's/\.rs//'); do \
		mkdir -p $(FUZZ)/corpus/$$target; limit=-max_total_time=$(FUZZ_SECONDS); \
		[ $$target != retry_c ] || limit=-runs=$$(($(FUZZ_STEPS) / 1000)); \
		PATH="$(abspath $(TOOLS))/bin:$$PATH" RUSTC_BOOTSTRAP=1 CARGO_TARGET_DIR=$(abspath $(FUZZ)) \
		$(CARGO) fuzz run --fuzz-dir tests/fuzz $$target $(FUZZ)/corpus/$$target -- \
		$$limit -print_final_stats=1 || exit 1; done
$(TOOLS)/bin/cargo-fuzz:
	$(CARGO) install -q cargo-fuzz --version 0.13.1 --locked --root $(TOOLS)

# The logs were generated by systems/zookeeper/live/incident.py.
picture: ## redraw docs/report.png from the logs in examples/frozen-leader
	@$(SETUP) picture
	@$(MAKE) -s $(BUILD)/node/done
	cd examples/frozen-leader && $(CARGO) run -q -p derrno-cli -- scan --html $(abspath $(BUILD))/report.html *.log
	NODE_PATH=$(abspath $(BUILD))/node/node_modules node tests/programs/browser/picture.mjs $(abspath $(BUILD))/report.html docs/report.png
