"""Determines from a traceback whether the failed request had several steps; see rule 2 in
docs/EVIDENCE.md.
"""

from __future__ import annotations

import re
import traceback
from typing import Any

from ._native import Code

_START = r"^(?:\s|/\*(?:(?!\*/).)*\*/|--[^\n]*\n)*"  # white space and comments
_NON_ATOMIC_SQL = {
    "mysql": re.compile(
        _START + r"(?:call|begin\s+not\s+atomic|create\s+or\s+replace\s+table)\b", re.I | re.S
    ),
    "sqlstate": re.compile(_START + r"call\b|\bcommit\s*;\s*\S|\bconcurrently\b", re.I | re.S),
}
_SQL_DRIVERS = {"MySQLdb", "aiomysql", "asyncpg", "mysql", "psycopg", "pymysql"}
_SCRIPT_COMMANDS = {"EVAL", "EVALSHA", "FCALL"}
_ERR_BEFORE_WRITE = (16, 37)  # too many clients; killed before its first write


def had_several_steps(error: Any, code: Code) -> bool:
    """Returns whether an earlier step of the request may have been applied, even though `code` says
    "not applied".
    """
    frames = [frame for frame, _ in traceback.walk_tb(getattr(error, "__traceback__", None))]
    for frame in frames:
        package, function = (
            str(frame.f_globals.get("__name__")).partition(".")[0],
            frame.f_code.co_name,
        )
        if package in _SQL_DRIVERS and code.domain in _NON_ATOMIC_SQL:
            sql = frame.f_locals.get("query", frame.f_locals.get("operation"))
            text = sql.decode(errors="replace") if isinstance(sql, bytes) else sql
            if function in ("callproc", "nextset") or (
                isinstance(text, str) and _NON_ATOMIC_SQL[code.domain].search(text)
            ):
                return True
        elif package == "redis" and code.domain == "redis":
            if function in ("_execute_pipeline", "raise_first_error", "_raise_first_error"):
                return True
            if (
                function == "execute_command"
                and code.name == "ERR"
                and code.context not in _ERR_BEFORE_WRITE
            ):
                if any(
                    str(command).upper() in _SCRIPT_COMMANDS
                    for command in frame.f_locals.get("args", ())[:1]
                ):
                    return True
    return False
