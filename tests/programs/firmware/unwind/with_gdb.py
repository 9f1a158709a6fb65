"""A gdb script that turns timer interrupts into faults, and prints gdb's backtrace of each.

tests/suites/verify/firmware/backtraces.rs runs it. The program starts a timer at every boot. Each
line is "frames", the interrupted instruction, the number of callers up to `main`, and all return
addresses. The number is 0 if gdb does not reach `main`, as in an epilogue that it cannot unwind.
"""

import os
import re

import gdb

SYSTICK_VECTOR, HARD_FAULT_VECTOR = 0x3C, 0x0C
STACKED_LR, STACKED_PC, STACKED_XPSR, FRAME_SIZE = 20, 24, 28, 32
XPSR_IS_PADDED = 1 << 9
ILLEGAL_INSTRUCTION = 2
ARM_REGISTERS, RISCV_REGISTERS = {"sp": 13, "lr": 14, "pc": 15}, {"pc": 32}
MAX_DEPTH = 50
BRANCH_TO_FUNCTION = re.compile(r"b(?:\.[nw])?\s+(0x\w+) <(?!.*\+\d+>$)")


def run(command):
    gdb.execute(command, to_string=True)


def word(address):
    return int.from_bytes(gdb.selected_inferior().read_memory(address, 4), "little")


def register(name):
    return int(gdb.newest_frame().read_register(name)) & 0xFFFFFFFF


def assign(registers):
    """Writes registers directly, because gdb's `set` fails in some frames."""
    for name, value in registers.items():
        number = (ARM_REGISTERS if is_arm else RISCV_REGISTERS)[name]
        run(f"maintenance packet P{number:x}={value.to_bytes(4, 'little').hex()}")
    run("maintenance flush register-cache")


def symbol_at(address):
    return gdb.execute(f"info symbol {address}", to_string=True).split()[0]


def follow_tail_call():
    """Takes a tail call, which leaves the callers unchanged.

    Thumb code has no call frame information for its epilogues, so after the `pop` that precedes
    such a call, gdb would skip a caller.
    """
    (instruction,) = gdb.newest_frame().architecture().disassemble(register("pc"))
    if branch := BRANCH_TO_FUNCTION.match(instruction["asm"]):
        assign({"pc": int(branch[1], 16)})


def callers():
    frame, found, depth = gdb.newest_frame(), [], 0
    try:
        while frame and len(found) < MAX_DEPTH:
            if frame.type() == gdb.NORMAL_FRAME:
                symbol = symbol_at(frame.pc() - bool(found))
                depth = len(found) if symbol == "main" else depth
                found.append(frame.pc())
                if symbol in ("Reset", "Reset_Handler", "_start_rust"):
                    break
            frame = frame.older()
    except gdb.error:
        pass
    return depth, found[1:]


for setting in ("language c", "backtrace past-main", "backtrace past-entry", "remotetimeout 120"):
    run("set " + setting)
run("target remote | exec " + os.environ["QEMU"])
is_arm = "arm" in gdb.newest_frame().architecture().name()
run(f"break *{word(SYSTICK_VECTOR) & ~1 if is_arm else '_start_trap'}")
unwound, wanted = 0, int(os.environ["SAMPLES"])
for _ in range(4 * wanted):
    run("continue")  # the program has sent the previous crash by now
    if unwound == wanted:
        break
    if is_arm:
        sp = register("sp")
        padding = 4 if word(sp + STACKED_XPSR) & XPSR_IS_PADDED else 0
        interrupted = {
            "lr": word(sp + STACKED_LR),
            "pc": word(sp + STACKED_PC),
            "sp": sp + FRAME_SIZE + padding,
        }
        fault = {"lr": register("lr"), "sp": sp, "pc": word(HARD_FAULT_VECTOR) & ~1}
    else:
        run(f"set $mcause = {ILLEGAL_INSTRUCTION}")
        interrupted, fault = {"pc": register("mepc")}, {"pc": register("pc")}
    assign(interrupted)
    follow_tail_call()
    depth, frames = callers()
    unwound += depth != 0
    print("frames", interrupted["pc"], depth, *frames)
    assign(fault)
run("kill")
