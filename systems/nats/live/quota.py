"""Checks what a put that exceeds the account's quota does to the key's previous value.

Arguments: a directory and a port.
"""

import sys

import scenario
import servers
from derrno import Facts
from link import Link, api, must_succeed, refused

DIRECTORY, PORT = sys.argv[1], int(sys.argv[2])
QUOTA = 64 * 1024
ACCOUNT = f"""
accounts {{A {{jetstream {{max_file: {QUOTA}}}, users: [{{user: a, password: a}}]}}}}
no_auth_user: a
"""

servers.server(DIRECTORY, PORT, settings=ACCOUNT).up()
link = Link(PORT, {})
bucket = {"name": "kv", "subjects": ["kv.*"], "max_msgs_per_subject": 1, "discard": "new"}
must_succeed(link, "STREAM.CREATE.kv", bucket)
assert link.ask("kv.key", b"previous").status == "not_an_error"
code = refused(link.ask("kv.key", bytes(QUOTA + 1)))
is_evicted = api(link, "STREAM.MSG.GET.kv", {"last_by_subj": "kv.key"}).status == "failed"
true_facts = Facts.UNREPLICATED | Facts.SENT_ONCE | Facts.SINGLE_STEP
scenario.effect_seen(code.with_facts(true_facts), is_evicted)
