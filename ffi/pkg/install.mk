# Installation and Debian packages.
PREFIX ?= /usr/local
DESTDIR ?=
LIBDIR ?= $(PREFIX)/lib
INCLUDEDIR ?= $(PREFIX)/include
BINDIR ?= $(PREFIX)/bin
MANDIR ?= $(PREFIX)/share/man
DOCDIR ?= $(PREFIX)/share/doc/derrno
TOOL ?= $(BUILD)/release/derrno
.PHONY: install install-lib $(BUILD)/release/derrno install-files install-lib-files uninstall deb

install: lib $(TOOL) install-files ## install the C library, the tool and their manuals under PREFIX=/usr/local; also accepts SYSTEMS
install-lib: lib install-lib-files ## like `make install`, but without the tool, which takes much longer to build
install install-lib:
	@test -n "$(DESTDIR)" || ldconfig 2>/dev/null || true

$(BUILD)/release/derrno:
	$(CARGO) build --release -p derrno-cli --all-features

NOTICES = $(CLIB)/THIRD-PARTY-LICENSES
$(NOTICES): Cargo.lock ffi/pkg/third-party-licenses
	CARGO="$(CARGO)" ffi/pkg/third-party-licenses $@

# These two targets install the files without building them. The installed files contain only relative paths, so the installed
# tree can be moved.
from = $(shell realpath -m --relative-to=$(1) $(2))
FILLED = sed -e 's,@VERSION@,$(VERSION),' -e 's,@PREFIX_FROM_PC@,$(call from,$(LIBDIR)/pkgconfig,$(PREFIX)),' \
	-e 's,@INCLUDEDIR_FROM_PC@,$(call from,$(LIBDIR)/pkgconfig,$(INCLUDEDIR)),' \
	-e 's,@INCLUDEDIR_FROM_LIB@,$(call from,$(LIBDIR),$(INCLUDEDIR)),'
install-lib-files:
	install -d $(DESTDIR)$(LIBDIR)/pkgconfig $(DESTDIR)$(LIBDIR)/cmake/derrno $(DESTDIR)$(MANDIR)/man3 $(DESTDIR)$(DOCDIR)
	while read -r header; do install -D -m 644 include/$$header $(DESTDIR)$(INCLUDEDIR)/$$header || exit; done < $(CLIB)/headers
	install -m 644 $(CLIB)/libderrno.a $(DESTDIR)$(LIBDIR)
	install -m 755 $(CLIB)/libderrno.so $(DESTDIR)$(LIBDIR)/libderrno.so.$(VERSION)
	ln -sf libderrno.so.$(VERSION) $(DESTDIR)$(LIBDIR)/libderrno.so.0
	ln -sf libderrno.so.0 $(DESTDIR)$(LIBDIR)/libderrno.so
	$(FILLED) ffi/pkg/derrno.pc.in > $(DESTDIR)$(LIBDIR)/pkgconfig/derrno.pc
	$(FILLED) ffi/pkg/derrno-config.cmake.in > $(DESTDIR)$(LIBDIR)/cmake/derrno/derrno-config.cmake
	$(FILLED) ffi/pkg/derrno-config-version.cmake.in > $(DESTDIR)$(LIBDIR)/cmake/derrno/derrno-config-version.cmake
	install -m 644 ffi/pkg/derrno.3 $(DESTDIR)$(MANDIR)/man3
	install -m 644 LICENSE README.md CHANGELOG.md $(DESTDIR)$(DOCDIR)

install-files: install-lib-files $(NOTICES)
	install -d $(DESTDIR)$(BINDIR) $(DESTDIR)$(MANDIR)/man1
	install -m 755 $(TOOL) $(DESTDIR)$(BINDIR)
	$(TOOL) man > $(DESTDIR)$(MANDIR)/man1/derrno.1
	install -m 644 $(NOTICES) $(DESTDIR)$(DOCDIR)

uninstall: ## remove what `make install` installed; use the same PREFIX and DESTDIR
	rm -f $(DESTDIR)$(BINDIR)/derrno $(DESTDIR)$(MANDIR)/man1/derrno.1 $(DESTDIR)$(DOCDIR)/$(notdir $(NOTICES))
	@there=$$(mktemp -d) && $(MAKE) -s install-lib-files DESTDIR=$$there && \
		(cd $$there && find . ! -type d) | sed 's,^\.,,' | while read -r file; do rm -f "$(DESTDIR)$$file"; done && \
		find $(DESTDIR)$(INCLUDEDIR)/derrno $(DESTDIR)$(LIBDIR)/cmake/derrno $(DESTDIR)$(DOCDIR) -type d -empty -delete && rm -r $$there

deb: lib $(TOOL) $(NOTICES) ## build the Debian packages in target/deb
	rm -rf $(BUILD)/deb && mkdir -p $(BUILD)/deb/derrno
	cp -r ffi/pkg/debian $(BUILD)/deb/derrno/debian
	cd $(BUILD)/deb/derrno && DERRNO=$(CURDIR) DERRNO_OUT=$(abspath $(CLIB)) DERRNO_TOOL=$(abspath $(TOOL)) dpkg-buildpackage -b -uc -us -d
