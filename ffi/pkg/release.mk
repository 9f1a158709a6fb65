# The release steps that no standard tool provides. CONTRIBUTING.md describes the procedure.
.PHONY: dist-c dist-embedded semver

# One archive with derrno.h and derrno.c for each main system, with its client's adapter and ready-made calls.
DIST_C = $(BUILD)/dist-c
dist-c:
	rm -rf $(DIST_C) && mkdir -p $(DIST_C)
	for choice in dqlite 'nats --client nats' 'zookeeper --client zookeeper' fluss fauna; do \
		name=derrno-$(VERSION)-c-$${choice%% *} && \
		$(VENDOR) $$choice --names --retry --port posix,windows --out $(DIST_C)/$$name && \
		tar -C $(DIST_C) -czf $(DIST_C)/$$name.tar.gz $$name || exit; \
	done

# The archive for embedded build systems. It includes vendored source for the systems listed in ffi/pkg/embedded/README.md.
EMBEDDED = $(BUILD)/dist-embedded/derrno-$(VERSION)
dist-embedded:
	rm -rf $(EMBEDDED) && mkdir -p $(EMBEDDED)
	cp -r ffi/pkg/embedded/. LICENSE $(EMBEDDED)
	sed -i 's/@VERSION@/$(VERSION)/' $(EMBEDDED)/idf_component.yml $(EMBEDDED)/library.json
	$(VENDOR) errno lwip mbedtls mqtt --log --retry --port zephyr,esp_idf,freertos,cortex_m --out $(EMBEDDED)/src

# Checks the crates for breaking changes since BASE, which defaults to the last release. The checker takes several
# minutes to build, so `make test` does not run it. The checker is pinned to a version that reads the rustdoc output of
# Rust 1.95.
BASE ?= $(shell git describe --tags --abbrev=0 2>/dev/null)
semver: $(TOOLS)/bin/cargo-semver-checks ## check the crates for breaking changes since the last release, or since BASE=revision
	@test -n "$(BASE)" || { echo "make semver: there is no release yet; name a revision, as in make semver BASE=main"; exit 1; }
	PATH="$(abspath $(TOOLS))/bin:$$PATH" $(CARGO) semver-checks --baseline-rev $(BASE) -p derrno -p derrno-codes -p derrno-text
$(TOOLS)/bin/cargo-semver-checks:
	$(CARGO) install -q cargo-semver-checks --version 0.48.0 --locked --root $(TOOLS)
