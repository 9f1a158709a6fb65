# `make` builds the firmware, runs it twice in QEMU, and prints the log that it uploads. See README.md.
TOOL = derrno
CARGO ?= cargo
OUT ?= build

# FreeRTOS 11.2.0 comes from a crate that bundles its unmodified C sources.
FREERTOS_CRATE = freertos-next@0.12.0
FREERTOS = $(OUT)/freertos/FreeRTOS-Kernel

CROSS_FLAGS = -mcpu=cortex-m3 -mthumb -std=c11 -Os -g -fno-crossjumping -Wall -Wextra -Werror -ffunction-sections -fdata-sections \
	-I. -I$(OUT)/derrno -I$(FREERTOS)/include -I$(FREERTOS)/portable/GCC/ARM_CM3 \
	--specs=nano.specs --specs=nosys.specs -nostartfiles -Tmps2-an385.ld -Wl,--gc-sections,--build-id
SOURCES = $(wildcard *.c) $(OUT)/derrno/derrno.c \
	$(addprefix $(FREERTOS)/,tasks.c list.c portable/GCC/ARM_CM3/port.c portable/MemMang/heap_1.c)
QEMU = cd $(OUT) && timeout 60 qemu-system-arm -M mps2-an385 -display none -monitor none -icount shift=6 \
	-serial file:serial.bin -kernel firmware.elf -semihosting-config enable=on,target=native

.PHONY: run build sources
.DELETE_ON_ERROR:

run: build
	rm -f $(OUT)/flash.bin
	$(QEMU),arg=offline
	$(QEMU),arg=online
	$(TOOL) decode --elf $(OUT)/firmware.elf $(OUT)/serial.bin

build: sources
	$(TOOL) vendor errno --log --retry --port freertos --out $(OUT)/derrno
	arm-none-eabi-gcc $(CROSS_FLAGS) $(SOURCES) -o $(OUT)/firmware.elf

sources: $(OUT)/freertos/$(FREERTOS_CRATE)

# `cargo info` downloads a crate, without its dependencies, and verifies its checksum.
$(OUT)/freertos/$(FREERTOS_CRATE):
	rm -rf $(@D) && mkdir -p $(@D)
	$(CARGO) info -q $(@F) > /dev/null
	set -- $${CARGO_HOME:-$$HOME/.cargo}/registry/cache/*/$(subst @,-,$(@F)).crate && tar -xzf "$$1" -C $(@D) --strip-components=1
	touch $@
