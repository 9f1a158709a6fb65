# The release steps that no standard tool provides. CONTRIBUTING.md describes the procedure.
.PHONY: dist-c dist-embedded semver tags

# Go finds the version of a module in a subdirectory by a tag that starts with that directory.
GO_MODULES = $(patsubst %/go.mod,%,$(wildcard bindings/go/go.mod bindings/go/*/go.mod))
tags: ## tag the current commit as a release of derrno and of each Go module
	@git diff --quiet HEAD || { echo "make tags: commit your changes first" >&2; exit 1; }
	@grep -q '^## $(VERSION) ([0-9]' CHANGELOG.md || { echo "make tags: run cargo xtask release first" >&2; exit 1; }
	for tag in v$(VERSION) $(GO_MODULES:%=%/v$(VERSION)); do git tag -a -m "derrno $(VERSION)" $$tag || exit; done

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
BASE ?= $(shell git describe --tags --abbrev=0 --match 'v[0-9]*' 2>/dev/null)
semver: ## check the crates for breaking changes since the last release, or since BASE=revision
	@$(if $(BASE),$(MAKE) -s $(TOOLS)/bin/cargo-semver-checks,echo "make semver: there is no earlier release to compare with")
	$(if $(BASE),PATH="$(abspath $(TOOLS))/bin:$$PATH" $(CARGO) semver-checks --baseline-rev $(BASE) -p derrno -p derrno-codes -p derrno-text)
$(TOOLS)/bin/cargo-semver-checks:
	$(CARGO) install -q cargo-semver-checks --version 0.48.0 --locked --root $(TOOLS)
