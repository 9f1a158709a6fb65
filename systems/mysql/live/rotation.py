"""Makes MySQL's binary log rotation fail. The rotation happens after the commit.

Arguments: the MySQL directory and a free port.
"""

import pathlib
import sys

from servers import Link, MySQL

server = MySQL(
    sys.argv[1], int(sys.argv[2]), max_binlog_size=4096, innodb_flush_log_at_trx_commit=1
)
Link(server.port).do("CREATE TABLE padding (data TEXT)")
# With this file, no number is left for the next log. Exhausting the file descriptors causes the
# same errors, but one of InnoDB's background threads can then crash the server first.
last_log = pathlib.Path(server.home, f"data/binlog.{2**31 - 1}")
for action in "ABORT_SERVER", "IGNORE_ERROR":
    link, n = server.begin_write()
    link.do(
        f"SET GLOBAL binlog_error_action = {action}",
        "INSERT INTO padding VALUES (REPEAT('x', 5000))",
    )
    last_log.touch()
    code = link.fails("COMMIT")
    server.end()
    last_log.unlink()
    server.start()
    server.up()
    server.check_stored(f"no name is left for the next binary log, with {action}", n, code, True)
