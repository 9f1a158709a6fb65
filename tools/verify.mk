# Parts of `make test` alone, and what it does not do; and the clients that tests drive.
PYTHON = $(BUILD)/python
NODE = $(BUILD)/node
FUZZ = $(BUILD)/fuzz
FUZZ_SECONDS ?= 20
.PHONY: live kazoo upstream fuzz python wheel fleet embedded node mysql picture

# Real servers only, REPEAT times over. With DERRNO_LIVE=write in the environment the texts that the programs
# must print are written instead of compared. The retry engine writes under FAULTS faults; `make test` has 3.
REPEAT ?= 1
FAULTS ?= 30
live: need-test ## real servers only, REPEAT=n times, with FAULTS=n faults under the retry engine
	@for run in $$(seq $(REPEAT)); do \
		DERRNO_FAULTS=$(FAULTS) $(CARGO) test -p derrno-tests --test live || { echo "live: run $$run of $(REPEAT) failed, see its failures above"; exit 1; }; \
	done; echo "live: $(REPEAT) of $(REPEAT) passed"

# kazoo's own tests on the servers that they start, with its own retry and with examples/kazoo_retry.py in its place.
KAZOO_TESTS = retry barrier cache counter election lease lock partitioner party queue watchers client connection
KAZOO_JARS = zookeeper netty-codec netty-resolver netty-transport-native-unix-common
kazoo: need-test wheel ## kazoo's own tests, with its own retry and with derrno's; 15 minutes
	python3 -m venv $(BUILD)/kazoo
	$(BUILD)/kazoo/bin/pip install -q --disable-pip-version-check $$(grep ^kazoo== tests/requirements.txt) pytest==9.2.0 pyjks==20.0.0 pyopenssl==23.2.0
	$(BUILD)/kazoo/bin/pip install -q --disable-pip-version-check --no-deps --force-reinstall $(WHEEL)
	for retry in kazoo.retry kazoo_retry; do echo "with $$retry:"; \
		PYTHONPATH=examples JAVA_TOOL_OPTIONS=-Dzookeeper.admin.enableServer=false ZOOKEEPER_VERSION=3.8.0 \
		ZOOKEEPER_CLASSPATH=$$(printf '/usr/share/java/%s.jar:' $(KAZOO_JARS)) \
		$(BUILD)/kazoo/bin/python -m pytest -q -p no:cacheprovider -p $$retry --disable-warnings --tb=short \
		--pyargs $(KAZOO_TESTS:%=kazoo.tests.test_%) || exit 1; done

# Writes the summary and prints every difference from upstream. Newer releases may be named, as in
# `make upstream KAZOO=2.12.0 FLUSS_RS=1.1.0`: what derrno lacks or has too many is printed.
NEWER_PYTHON = $(KAZOO:%=kazoo==%) $(NATS_PY:%=nats-py==%) $(DQLITEPY:%=dqlitepy==%) $(FAUNA_PY:%=fauna==%) $(PYFLUSS:%=pyfluss==%)
NEWER_NODE = $(FAUNA_JS:%=fauna@%)
upstream: ## every difference from upstream with its reason; writes tests/upstream/SUMMARY.md
	DERRNO_UPSTREAM=$(if $(strip $(NEWER_PYTHON) $(NEWER_NODE) $(FLUSS_RS)),report,write) \
		RUST_BACKTRACE=0 $(CARGO) test -q -p derrno-tests --test upstream -- --nocapture --test-threads=1

# Each decoder under the fuzzer, from the samples of the tests, for FUZZ_SECONDS; and the retry engine, Rust and C
# together, for FUZZ_STEPS, of which a run takes 1000 or more.
FUZZ_STEPS ?= 100000000
fuzz: $(TOOLS)/bin/cargo-fuzz ## each decoder for FUZZ_SECONDS=20, and 10^8 steps of the retry engine
	$(CARGO) run -q -p derrno-tests --bin seeds $(FUZZ)/corpus
	mkdir -p $(FUZZ)/corpus/retry
	for target in $$(cd tests/fuzz/fuzz_targets && ls | sed 's/\.rs//'); do \
		limit=-max_total_time=$(FUZZ_SECONDS); \
		[ $$target != retry ] || limit=-runs=$$(($(FUZZ_STEPS) / 1000)); \
		PATH="$(abspath $(TOOLS))/bin:$$PATH" RUSTC_BOOTSTRAP=1 CARGO_TARGET_DIR=$(abspath $(FUZZ)) \
		$(CARGO) fuzz run --fuzz-dir tests/fuzz $$target $(FUZZ)/corpus/$$target -- \
		$$limit -print_final_stats=1 || exit 1; done
$(TOOLS)/bin/cargo-fuzz:
	$(CARGO) install -q cargo-fuzz --version 0.13.1 --locked --root $(TOOLS)

# A Python with derrno from this tree, and the clients that the tests drive.
python: $(PYTHON)/made wheel
	$(PYTHON)/bin/pip install -q --disable-pip-version-check --no-deps --force-reinstall $(WHEEL)
	$(if $(strip $(NEWER_PYTHON)),rm $< && $(PYTHON)/bin/pip install -q --disable-pip-version-check --ignore-requires-python $(NEWER_PYTHON))
$(PYTHON)/made: tests/requirements.txt
	python3 -m venv $(PYTHON)
	$(PYTHON)/bin/pip install -q --disable-pip-version-check --no-compile --no-deps --ignore-requires-python -r tests/requirements.txt
	touch $@

# The wheel of the Python package, for any Python from 3.10 on, and for the glibc of this machine; that of `make dist` is
# for glibc 2.17.
WHEEL = $(BUILD)/wheels/derrno-*.whl
wheel: $(PYTHON)/made
	rm -f $(BUILD)/wheels/derrno-*.whl
	$(PYTHON)/bin/maturin build -q -m host/python/Cargo.toml --target-dir $(BUILD) -o $(BUILD)/wheels

# Zig, which links the wheel of a release for old machines too. Half a gigabyte. maturin's own --zig would compile all of
# the wheel again; another linker alone leaves what `make wheel` has compiled.
$(BUILD)/zig/made: | $(PYTHON)/made
	$(PYTHON)/bin/pip install -q --disable-pip-version-check --no-compile --target $(BUILD)/zig ziglang==0.17.0
	printf '#!/bin/sh\nexec maturin zig cc -- -target %s-linux-gnu.2.17 "$$@"\n' $$(uname -m) > $(BUILD)/zig/linker
	chmod +x $(BUILD)/zig/linker
	touch $@

# A Python with derrno from this tree, and the engines of the example.
fleet: $(BUILD)/fleet/made wheel
	$(BUILD)/fleet/bin/pip install -q --disable-pip-version-check --no-deps --force-reinstall $(WHEEL)
$(BUILD)/fleet/made: tests/fleet.txt examples/fleet/requirements.txt
	python3 -m venv $(BUILD)/fleet
	$(BUILD)/fleet/bin/pip install -q --disable-pip-version-check --no-compile -r $<
	touch $@

# A Python with what checks the files for embedded build systems.
embedded: $(BUILD)/embedded/made
$(BUILD)/embedded/made: tests/embedded.txt
	python3 -m venv $(BUILD)/embedded
	$(BUILD)/embedded/bin/pip install -q --disable-pip-version-check --no-compile -r tests/embedded.txt
	touch $@

# A node_modules with the clients that the tests drive.
node: $(NODE)/made
	$(if $(NEWER_NODE),rm $< && npm install --loglevel=error --prefix $(NODE) --no-save --no-package-lock --no-audit --no-fund --ignore-scripts $(NEWER_NODE))
$(NODE)/made: tests/package.json
	mkdir -p $(NODE)
	cp tests/package.json $(NODE)
	npm install --loglevel=error --prefix $(NODE) --no-package-lock --no-audit --no-fund --ignore-scripts
	touch $@

# MySQL itself, which Debian lacks, and data that its servers begin with.
MYSQL = $(BUILD)/mysql
mysql: $(MYSQL)/made
$(MYSQL)/made:
	@command -v micromamba > /dev/null || \
		{ echo "micromamba is missing: install it (the package micromamba of conda-forge), and put it on the PATH" >&2; exit 1; }
	rm -rf $(MYSQL)
	micromamba create -y -q -p $(MYSQL) -c conda-forge mysql-server=8.4
	$(MYSQL)/bin/mysqld --no-defaults --user=root --initialize-insecure --datadir=$(abspath $(MYSQL))/data \
		--log-error=$(abspath $(MYSQL))/log --innodb-redo-log-capacity=8M --innodb-flush-method=nosync
	rm $(MYSQL)/data/auto.cnf # each server takes an identity of its own
	touch $@

# tests/live/zookeeper/incident.py has written the logs.
picture: need-picture node ## the picture of the README: a report of the logs in examples/frozen-leader
	cd examples/frozen-leader && $(CARGO) run -q -p derrno-cli -- scan --html $(abspath $(BUILD))/report.html *.log
	NODE_PATH=$(abspath $(NODE))/node_modules node tests/browser/picture.mjs $(abspath $(BUILD))/report.html docs/report.png
