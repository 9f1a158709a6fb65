# The firmware examples. All programs share one build directory, so that `core` is built once per target.
FIRMWARE = $(BUILD)/firmware
BOARD = thumbv7m-none-eabi
CROSS = CARGO_TARGET_DIR=$(abspath $(FIRMWARE)) DEFMT_LOG=info CARGO_PROFILE_RELEASE_OPT_LEVEL=s CARGO_PROFILE_CLIB_OPT_LEVEL=s \
	$(CROSS_CARGO) $(BOARD)
.PHONY: firmware
DERRNO = $(CARGO) run -q -p derrno-cli --
QEMU = timeout 60 qemu-system-arm -M mps2-an385 -display none -serial stdio -icount shift=6,sleep=off \
	-semihosting-config enable=on,target=native -kernel
PUMP = $(abspath $(FIRMWARE))/$(BOARD)/release/pump
# The example's rustflags are passed to its own crate only. That is enough with LTO, and saves another build of `core`.
firmware: ## run an embassy board in Rust that panics and loses power, and print its log
	@$(SETUP) firmware
	@$(SETUP) $(call build_std,$(BOARD))
	@$(MAKE) -s $(TOOLS)/bin/flip-link
	@cd examples/firmware-embassy && PATH="$$PATH:$(abspath $(TOOLS))/bin" RUSTFLAGS= $(CROSS) rustc -q --release --locked -- \
		-Clinker=flip-link -Cllvm-args=-enable-tail-merge=false
	@rm -rf $(FIRMWARE)/embassy && mkdir $(FIRMWARE)/embassy
	@cd $(FIRMWARE)/embassy && { $(QEMU) $(PUMP) && $(QEMU) $(PUMP); } < /dev/null > serial
	@$(DERRNO) decode --elf $(PUMP) $(FIRMWARE)/embassy/serial

FREERTOS = $(MAKE) -s -C examples/firmware-freertos OUT=$(abspath $(FIRMWARE))/freertos CARGO=$(CARGO)
.PHONY: firmware-freertos
firmware-freertos: ## run a FreeRTOS board in C that panics, faults, hangs and loses power, and print its log
	@$(SETUP) firmware
	@$(FREERTOS) "DERRNO=$(DERRNO)"

# MQTT over lwIP and mbedTLS, which are built from Debian's source packages.
EXAMPLE_MQTT = examples/firmware-mqtt
MQTT = $(abspath $(FIRMWARE))/mqtt
GCC_MQTT = arm-none-eabi-gcc -mcpu=cortex-m3 -mthumb -std=gnu11 -Os -ffunction-sections -fdata-sections \
	'-DMBEDTLS_CONFIG_FILE=<lwipopts.h>' -I$(CURDIR)/$(EXAMPLE_MQTT) \
	$(addprefix -I$(MQTT)/,derrno lwip/src/include lwip/port/include mbedtls/include mbedtls/configs)
.PHONY: firmware-mqtt
firmware-mqtt: $(MQTT)/upstream.a ## run a board that reports link, broker and certificate failures over MQTT
	$(DERRNO) vendor lwip mbedtls mqtt tls --log --retry --port cortex_m --out $(MQTT)/derrno
	$(GCC_MQTT) -Wall -Wextra -Werror --specs=nano.specs --specs=rdimon.specs \
		-Wl,--gc-sections,--undefined=vectors,--section-start=.vectors=0,--wrap=mbedtls_ssl_handshake \
		$(EXAMPLE_MQTT)/*.c $(MQTT)/derrno/derrno.c $(MQTT)/upstream.a -o $(MQTT)/pump
	@PYTHONPATH=tests/programs/python python3 tests/programs/firmware/mqtt.py $(MQTT)/pump $(MQTT)/run $(DERRNO)
$(MQTT)/upstream.a: $(EXAMPLE_MQTT)/lwipopts.h
	@$(SETUP) mqtt
	@$(SETUP) --into $(MQTT) mqtt-source
	rm -rf $@ $(MQTT)/objects && mkdir $(MQTT)/objects
	cd $(MQTT)/objects && ls ../lwip/src/core/*.c ../lwip/src/core/ipv4/*.c ../lwip/src/netif/ethernet.c ../lwip/src/apps/mqtt/*.c \
		../lwip/src/apps/altcp_tls/*.c ../mbedtls/library/*.c | grep -v net_sockets | xargs -P2 -n8 $(GCC_MQTT) -w -c
	arm-none-eabi-ar crs $@ $(MQTT)/objects/*.o
