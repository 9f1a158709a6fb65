# The firmware examples. All programs share one build directory, so that `core` is built once per target.
FIRMWARE = $(BUILD)/firmware
BOARD = thumbv7m-none-eabi
CROSS = CARGO_TARGET_DIR=$(abspath $(FIRMWARE)) DEFMT_LOG=info CARGO_PROFILE_RELEASE_OPT_LEVEL=s CARGO_PROFILE_CLIB_OPT_LEVEL=s \
	$(CROSS_CARGO) $(BOARD)
.PHONY: firmware
DERRNO = $(CARGO) run -q -p derrno-cli --
QEMU = timeout 60 qemu-system-arm -M lm3s6965evb -display none -serial stdio -semihosting-config enable=on,target=native -kernel
firmware: ## run the firmware examples on a board in QEMU
	@$(SETUP) firmware
	@$(SETUP) $(call build_std,$(BOARD))
	@cd examples/firmware-rust && $(CROSS) build -q --release --locked
	@$(CROSS) rustc -q -p derrno-ffi --crate-type staticlib --profile clib --locked --no-default-features --features all,log,panic-handler
	@mkdir -p $(FIRMWARE)/c
	@arm-none-eabi-gcc -mcpu=cortex-m3 -mthumb -std=c11 -Os -Wall -Wextra -Werror -ffreestanding -nostdlib \
		-Wl,--gc-sections,-z,noexecstack -T examples/firmware-c/lm3s6965evb.ld -I include examples/firmware-c/*.c \
		$(FIRMWARE)/$(BOARD)/clib/libderrno.a -lgcc -o $(FIRMWARE)/c/main
	@for program in $(BOARD)/release/firmware c/main; do \
		$(QEMU) $(FIRMWARE)/$$program > $(FIRMWARE)/serial && \
		$(DERRNO) decode --table examples/firmware-rust/pump.csv $(FIRMWARE)/serial || exit 1; done

# MQTT over lwIP and mbedTLS, which are built from Debian's source packages.
EXAMPLE_MQTT = examples/firmware-mqtt
MQTT = $(abspath $(FIRMWARE))/mqtt
GCC_MQTT = arm-none-eabi-gcc -mcpu=cortex-m3 -mthumb -std=gnu11 -Os -ffunction-sections -fdata-sections \
	'-DMBEDTLS_CONFIG_FILE=<lwipopts.h>' $(addprefix -I$(CURDIR)/,$(EXAMPLE_MQTT) include) \
	$(addprefix -I$(MQTT)/,lwip/src/include lwip/port/include mbedtls/include mbedtls/configs)
.PHONY: firmware-mqtt
firmware-mqtt: $(MQTT)/upstream.a ## run a board that reports link, broker and certificate failures over MQTT
	$(GCC_MQTT) -Wall -Wextra -Werror -c $(EXAMPLE_MQTT)/main.c -o $(MQTT)/main.o
	$(GCC_MQTT) -Wall -Wextra -Werror --specs=nano.specs --specs=rdimon.specs \
		-Wl,--gc-sections,--undefined=vectors,--section-start=.vectors=0,--wrap=mbedtls_ssl_handshake \
		$(MQTT)/main.o $(EXAMPLE_MQTT)/board.c $(MQTT)/upstream.a -o $(MQTT)/pump
	@PYTHONPATH=tests/python python3 tests/firmware/mqtt.py $(MQTT)/pump $(MQTT)/run $(DERRNO)
$(MQTT)/upstream.a: $(EXAMPLE_MQTT)/lwipopts.h
	@$(SETUP) mqtt
	@$(SETUP) --into $(MQTT) mqtt-source
	rm -rf $@ $(MQTT)/objects && mkdir $(MQTT)/objects
	cd $(MQTT)/objects && ls ../lwip/src/core/*.c ../lwip/src/core/ipv4/*.c ../lwip/src/netif/ethernet.c ../lwip/src/apps/mqtt/*.c \
		../lwip/src/apps/altcp_tls/*.c ../mbedtls/library/*.c | grep -v net_sockets | xargs -P2 -n8 $(GCC_MQTT) -w -c
	arm-none-eabi-ar crs $@ $(MQTT)/objects/*.o
