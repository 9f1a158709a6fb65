"""Makes MySQL's binary log rotation fail. The rotation happens after the commit.

Arguments: the MySQL directory and a free port.
"""

import resource
import sys

from servers import Link, MySQL

server = MySQL(
    sys.argv[1], int(sys.argv[2]), max_binlog_size=4096, innodb_flush_log_at_trx_commit=1
)
Link(server.port).do("CREATE TABLE padding (data TEXT)")
for action in "ABORT_SERVER", "IGNORE_ERROR":
    link, n = server.begin_write()
    link.do(
        f"SET GLOBAL binlog_error_action = {action}",
        "INSERT INTO padding VALUES (REPEAT('x', 5000))",
    )
    resource.prlimit(server.pid, resource.RLIMIT_NOFILE, (3, 3))
    code = link.fails("COMMIT")
    server.end()
    server.start()
    server.up()
    server.check_stored(
        f"no file descriptor is left for the next binary log, with {action}", n, code, True
    )
