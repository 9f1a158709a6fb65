// Runs a Lua script forever. shadow.py interrupts it at random instructions.
#define DERRNO_NOW_MS() 0u
#include <derrno/port/cortex_m.h>

#include <lauxlib.h>
#include <lualib.h>

#include "board.h"

DERRNO_LOG_DEFINE(16);
DERRNO_FAULT_HANDLER(HardFault_Handler);

// It exercises the parser, callbacks from C, errors, the collector, and newlib's and libgcc's
// formatting and arithmetic.
static const char script[] =
    "local function fib(n) if n < 2 then return n end return fib(n - 1) + fib(n - 2) end\n"
    "local t = setmetatable({}, {__index = function(_, key) return #key end})\n"
    "for i = 1, 8 do t[i] = string.format('%d:%.2f', i * 7919 // 13 % 97, i / 3) end\n"
    "table.sort(t, function(a, b) return a > b end)\n"
    "local text = table.concat(t, ' '):gsub('(%d+):', function(n) return fib(n % 5) end)\n"
    "assert(not pcall(function() error({code = t.missing}) end))\n"
    "assert(load('return {1, 2, {x = (3 + #...) * 2}}')(text)[3].x > 0)\n"
    "collectgarbage()\n";

int main(void) {
    derrno_log_boot(DERRNO_BOOT_RESET_POWER_ON, 1, board_build_id);
    for (;;) {
        lua_State *lua = luaL_newstate();
        luaL_requiref(lua, LUA_GNAME, luaopen_base, 1);
        luaL_requiref(lua, LUA_STRLIBNAME, luaopen_string, 1);
        luaL_requiref(lua, LUA_TABLIBNAME, luaopen_table, 1);
        for (int i = 0; i < 2; i++)
            if (luaL_dostring(lua, script)) return 1;
        lua_close(lua);
    }
}
