"""Provokes errors on a Galera node after the only other member is killed.

Arguments: a free client port and two ports for group communication.
"""

import os
import sys

import scenario
from servers import Link, MariaDB
from process import SERVERS, Server, server, until

PORT, ONE, TWO = (int(port) for port in sys.argv[1:])
TIMES = (
    "evs.keepalive_period=PT0.1S;evs.inactive_check_period=PT0.1S;"
    "evs.suspect_timeout=PT3S;evs.inactive_timeout=PT6S"
)
node = MariaDB(
    PORT,
    binlog_format="ROW",
    wsrep_on="ON",
    wsrep_provider=SERVERS / "usr/lib/galera/libgalera_smm.so",
    wsrep_cluster_address="gcomm://",
    wsrep_cluster_name="derrno",
    wsrep_node_address="127.0.0.1",
    wsrep_provider_options=f"gmcast.listen_addr=tcp://127.0.0.1:{ONE};gcache.size=8M;{TIMES}",
)


def status(name):
    return Link(PORT).do(f"SHOW STATUS LIKE 'wsrep_{name}'")[0][1]


# The Galera arbitrator votes but stores no data.
options = f"base_dir={node.home};gmcast.listen_addr=tcp://127.0.0.1:{TWO};{TIMES}"
arbitrator = [
    *server("usr/bin/garbd"),
    "--address",
    f"gcomm://127.0.0.1:{ONE}",
    "--group",
    "derrno",
    "--options",
    options,
]
arbitrator = Server(
    arbitrator, os.path.join(node.home, "arbitrator"), lambda: status("cluster_size") == "2"
)
arbitrator.up()
link = Link(PORT)
link.do("BEGIN", "INSERT INTO log VALUES (1)")
arbitrator.end()
until("the node is alone", lambda: status("cluster_status") == "non-Primary")
until("the node stops serving", lambda: status("ready") == "OFF")
code = link.fails("INSERT INTO log VALUES (2)")
scenario.show("a write on a node that has lost its quorum", code)
scenario.show("a read on it", Link(PORT, database=None).fails("SELECT * FROM test.log"))

Link(PORT, database=None).do("SET GLOBAL wsrep_provider_options = 'pc.bootstrap = 1'")
until("the node serves again", lambda: status("ready") == "ON")
scenario.effect_seen(code, node.is_stored(2))
link.do("INSERT INTO log VALUES (2)", "COMMIT")
assert node.is_stored(1) and node.is_stored(2)
scenario.lost(
    code, "nothing", "retrying the statement on the same connection and committing stores it once"
)
