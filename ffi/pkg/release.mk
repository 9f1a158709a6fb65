# Release artifacts. CONTRIBUTING.md describes the procedure.
.PHONY: dist dist-embedded semver

# The archive for embedded build systems. It includes vendored source for the systems listed in ffi/pkg/embedded/README.md.
EMBEDDED = $(BUILD)/dist-embedded/derrno-$(VERSION)
dist-embedded:
	rm -rf $(EMBEDDED) && mkdir -p $(EMBEDDED)
	cp -r ffi/pkg/embedded/. LICENSE $(EMBEDDED)
	sed -i 's/@VERSION@/$(VERSION)/' $(EMBEDDED)/idf_component.yml $(EMBEDDED)/library.json
	$(VENDOR) errno lwip mbedtls mqtt --log --retry --port zephyr,esp_idf,freertos,cortex_m --out $(EMBEDDED)/src

# Builds all release artifacts in one directory. The archives are reproducible: their entries are sorted, are owned by
# root, and carry the commit's timestamp. The wheel is reproducible with the same compiler and build path.
DIST ?= $(BUILD)/dist
CRATES = derrno-derive derrno-rt derrno derrno-codes derrno-codegen derrno-text derrno-report derrno-cli
EPOCH = $(shell git log -1 --format=%ct)
PACKED = tar --mtime=@$(EPOCH) --owner=0 --group=0 --numeric-owner --mode=u=rwX,go=rX
dist: dist-embedded $(NOTICES) $(PYTHON)/done $(BUILD)/zig/done ## build the source archive, crates, wheel and checksums in target/dist
	@git rev-parse -q --verify HEAD >/dev/null || { echo "make dist: run this in a git checkout; git provides the list of files to release"; exit 1; }
	rm -rf $(DIST) && mkdir -p $(DIST)
	cp $(NOTICES) host/python
	PATH=$(abspath $(BUILD))/zig/ziglang:$(abspath $(PYTHON))/bin:$$PATH SOURCE_DATE_EPOCH=$(EPOCH) maturin build -q --release -m host/python/Cargo.toml \
		--compatibility manylinux2014 --target-dir $(BUILD) -o $(DIST) -- -C linker=$(abspath $(BUILD))/zig/linker
	rm host/python/THIRD-PARTY-LICENSES
	git ls-files -z | $(PACKED) --null -T - --transform 's,^,derrno-$(VERSION)/,S' -c | gzip -n9 > $(DIST)/derrno-$(VERSION).tar.gz
	$(PACKED) --sort=name -C $(EMBEDDED)/.. -c derrno-$(VERSION) | gzip -n9 > $(DIST)/derrno-$(VERSION)-embedded.tar.gz
	$(CARGO) package -q --allow-dirty --no-verify $(CRATES:%=-p %)
	cp $(CRATES:%=$(BUILD)/package/%-$(VERSION).crate) $(DIST)
	cp $(NOTICES) $(DIST)
	cd $(DIST) && sha256sum * > SHA256SUMS

# Checks the crates for breaking changes since BASE, which defaults to the last release. The checker takes several
# minutes to build, so `make test` does not run it. The checker is pinned to a version that reads the rustdoc output of
# Rust 1.95.
BASE ?= $(shell git describe --tags --abbrev=0 2>/dev/null)
semver: $(TOOLS)/bin/cargo-semver-checks ## check the crates for breaking changes since the last release, or since BASE=revision
	@test -n "$(BASE)" || { echo "make semver: there is no release yet; name a revision, as in make semver BASE=main"; exit 1; }
	PATH="$(abspath $(TOOLS))/bin:$$PATH" $(CARGO) semver-checks --baseline-rev $(BASE) -p derrno -p derrno-codes -p derrno-codegen -p derrno-text -p derrno-report
$(TOOLS)/bin/cargo-semver-checks:
	$(CARGO) install -q cargo-semver-checks --version 0.48.0 --locked --root $(TOOLS)

# Zig links the released wheel against glibc 2.17. maturin's own --zig would recompile everything.
$(BUILD)/zig/done: | $(PYTHON)/done
	$(PYTHON)/bin/python $(PIP_INSTALL) --target $(@D) ziglang==0.17.0
	printf '#!/bin/sh\nexec maturin zig cc -- -target %s-linux-gnu.2.17 "$$@"\n' $$(uname -m) > $(@D)/linker
	chmod +x $(@D)/linker
	touch $@
