# The firmware examples.
FIRMWARE = $(BUILD)/firmware
DERRNO = $(CARGO) run -q -p derrno-cli --

NUCLEO = thumbv7em-none-eabihf
EMBASSY = $(abspath $(FIRMWARE))/embassy
.PHONY: firmware
firmware: $(BUILD)/renode/done ## run an STM32F4 in Rust that panics, hangs and loses power, and print its log
	@$(SETUP) embassy
	@$(SETUP) $(call add_targets,$(NUCLEO))
	@$(MAKE) -s $(TOOLS)/bin/flip-link
	@echo "building the firmware and running it in Renode; the first build takes a few minutes" >&2
	@cd examples/firmware-embassy && PATH="$$PATH:$(abspath $(TOOLS))/bin" CARGO_TARGET_DIR=$(EMBASSY) \
		env -u RUSTFLAGS $(CROSS_CARGO) $(NUCLEO) build -q --release --locked --config 'target.$(NUCLEO).linker="flip-link"'
	@mkdir -p $(EMBASSY)/run && cp $(EMBASSY)/$(NUCLEO)/release/pump $(EMBASSY)/run
	@cd $(EMBASSY)/run && RENODE_PREFIX=$(abspath $(BUILD))/renode timeout 600 $(CURDIR)/examples/firmware-embassy/renode/run pump
	@$(DERRNO) decode --elf $(EMBASSY)/run/pump $(EMBASSY)/run/serial

FREERTOS = $(MAKE) -s -C examples/firmware-freertos OUT=$(abspath $(FIRMWARE))/freertos CARGO=$(CARGO)
.PHONY: firmware-freertos
firmware-freertos: ## run a FreeRTOS board in C that panics, faults, hangs and loses power, and print its log
	@$(SETUP) firmware
	@$(FREERTOS) "TOOL=$(DERRNO)"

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
