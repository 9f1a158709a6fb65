"""Provokes COMMIT errors and quorum loss in a two-member, multi-primary MySQL replication group.

Arguments: the MySQL directory, then a free client port and group port for each member.
"""

import sys

import scenario
from process import frozen, until
from servers import Link, MySQL, insert, numbers

DIRECTORY, *PORTS = sys.argv[1:]
ADDRESSES = [f"127.0.0.1:{port}" for port in PORTS[1::2]]


def member(number):
    group = {
        "group_name": "6d7a7c9e-6e1f-4a3b-9d5e-2f1d4b7c8a90",
        "start_on_boot": "OFF",
        "local_address": ADDRESSES[number],
        "group_seeds": ",".join(ADDRESSES),
        "single_primary_mode": "OFF",
        "bootstrap_group": "OFF" if number else "ON",
    }
    options = {f"loose_group_replication_{name}": value for name, value in group.items()}
    server = MySQL(
        DIRECTORY,
        int(PORTS[2 * number]),
        server_id=number + 1,
        report_host="127.0.0.1",
        gtid_mode="ON",
        enforce_gtid_consistency="ON",
        plugin_load_add="group_replication.so",
        **options,
    )
    # Each member created its tables independently, so discard the resulting transaction history.
    recovery = (
        "CHANGE REPLICATION SOURCE TO SOURCE_USER = 'root' FOR CHANNEL 'group_replication_recovery'"
    )
    Link(server.port).do("RESET BINARY LOGS AND GTIDS", recovery, "START GROUP_REPLICATION")
    until("the member is online", lambda: state(server) == "ONLINE")
    return server


def state(server):
    return Link(server.port).value(
        "SELECT member_state FROM performance_schema.replication_group_members "
        "WHERE member_id = @@server_uuid"
    )


one, two = member(0), member(1)
root = Link(one.port)

# --- Both members update the same row. The error code depends on whether the remote update has
# already been applied.

root.do("CREATE TABLE held (n INT PRIMARY KEY)")
until("both have the table", lambda: Link(two.port).do("SHOW TABLES LIKE 'held'"))
for value, replicated in (-1, False), (-2, True):
    link, n = one.begin_write()
    link.do(f"UPDATE log SET n = {value - 10} WHERE n = {value + 1}")
    if not replicated:
        root.do("LOCK TABLES held READ")  # blocks the other member's changes
    Link(two.port).do(
        "BEGIN",
        f"INSERT INTO held VALUES ({value})",
        f"UPDATE log SET n = {value} WHERE n = {value + 1}",
        "COMMIT",
    )
    if replicated:
        until("the change is replicated", lambda: one.is_stored(value))
    code = link.fails("COMMIT")
    root.do("UNLOCK TABLES")
    one.check_stored("a row that another member has changed", n, code, False)
    link.do("BEGIN", insert(n), "COMMIT")
    until("both have it", lambda: two.is_stored(n))
    scenario.lost(code, "transaction", "retrying the transaction from BEGIN stores it once")

# --- Transactions that the group rejects

root.do("CREATE TABLE loose (n INT)")
link, n = one.begin_write()
scenario.show("a table without a key", link.fails("INSERT INTO loose VALUES (1)"))
root.do("SET GLOBAL group_replication_transaction_size_limit = 1")
code = link.fails("COMMIT")
one.check_stored("a transaction that is too large for the group", n, code, False)
root.do("SET GLOBAL group_replication_transaction_size_limit = DEFAULT")
link.do("BEGIN", insert(n), "COMMIT")
assert one.is_stored(n)
scenario.lost(code, "transaction", "retrying the transaction from BEGIN stores it once")

# --- Without a quorum, the first member reports a failure although the second member has received
# the write

root.do("SET GLOBAL group_replication_unreachable_majority_timeout = 1")
n = next(numbers)
with frozen(two.pid):
    code = link.fails(insert(n))
    assert not one.is_stored(n)
until("the other has stored it", lambda: two.is_stored(n))
two.check_stored("a write in a group without a quorum", n, code, True)
until("the member is read-only", lambda: root.value("SELECT @@super_read_only"))
scenario.show("a write on the member that has left", link.fails(insert(n)))
