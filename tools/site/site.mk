# Builds the catalog as a static site: pages generated from the code tables, and the log recognizer compiled to
# WebAssembly.
WASM = wasm32-unknown-unknown
.PHONY: site
site: $(BUILD)/conda/done ## build the code catalog and the book as a static site in target/site
	@$(SETUP) site
	@$(SETUP) $(call build_std,$(WASM))
	CARGO_TARGET_DIR=$(abspath $(BUILD)/browser) CARGO_TARGET_WASM32_UNKNOWN_UNKNOWN_RUSTFLAGS="-C target-feature=+simd128" \
		CARGO_PROFILE_RELEASE_PANIC=abort CARGO_PROFILE_RELEASE_LTO=off \
		$(CROSS_CARGO) $(WASM) rustc -q -p derrno-site --lib --crate-type cdylib --release --locked
	$(CARGO) run -q -p derrno-site --bin derrno-site $(BUILD)/site $(BUILD)/browser/$(WASM)/release/derrno_site.wasm
	docs/build.py $(BUILD)/conda/bin/mdbook $(BUILD)/site/book
	$(LYCHEE) '$(BUILD)/site/book/**/*.html'
