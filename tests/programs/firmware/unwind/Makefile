# Builds Lua for the backtrace tests, as $(OUT)/COMPILER-CPU-OPTIMIZATION/lua.elf. $(OUT) contains Lua's source, and a
# vendored copy of derrno in `vendored`. Lua's objects are kept between runs; delete them after changing the flags.
BOARD = ../../../../examples/firmware-freertos
LUA = $(abspath $(OUT))/lua5.4/src
UNUSED = lua luac linit lcorolib ldblib liolib lmathlib loadlib loslib lutf8lib onelua ltests
SOURCES = $(filter-out $(UNUSED:%=$(LUA)/%.c),$(wildcard $(LUA)/*.c))

part = $(word $(1),$(subst -, ,$*))
gcc = arm-none-eabi-gcc
clang = clang --target=arm-none-eabi -fshort-enums -isystem /usr/lib/arm-none-eabi/include
O0 = -O0
Os = -Os
lto = -O2 -flto
CPU = -mcpu=cortex-$(call part,2) -mthumb
COMPILE = $($(call part,1)) $(CPU) $($(call part,3)) -g1 -ffunction-sections -fdata-sections -I$(abspath $(OUT))
link-gcc-lto = $(lto) -g1
link-clang-lto = -fno-use-linker-plugin -Wl,-plugin,$(shell clang -print-resource-dir)/../../LLVMgold.so,-plugin-opt=O2

.SECONDARY:
$(OUT)/%/lua/done:
	rm -rf $(@D) && mkdir -p $(@D)
	touch $(OUT)/lua5.4-deb-multiarch.h # Debian's patch includes it
	cd $(@D) && $(COMPILE) -w -c $(SOURCES)
	touch $@

$(OUT)/board.ld: $(BOARD)/mps2-an385.ld
	sed 's/LENGTH = 14K/LENGTH = 126K/; s/0x20003800/0x2001f800/; s/+= 3K/+= 16K/' $< > $@

$(OUT)/%/lua.elf: $(OUT)/%/lua/done $(OUT)/board.ld lua.c $(BOARD)/board.c $(wildcard $(OUT)/vendored/*.[ch])
	cd $(@D) && $(COMPILE) -Wall -Wextra -Werror -I$(LUA) -I../vendored -I$(abspath $(BOARD)) \
		-c $(abspath lua.c $(BOARD)/board.c) ../vendored/derrno.c
	cd $(@D) && $(gcc) $(CPU) $(link-$(call part,1)-$(call part,3)) --specs=nosys.specs -nostartfiles -T../board.ld \
		-Wl,--gc-sections,--build-id,-z,noexecstack,--undefined=Reset_Handler *.o lua/*.o -lm -o lua.elf
