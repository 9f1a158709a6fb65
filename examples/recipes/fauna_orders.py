"""Stores an order in Fauna exactly once. This has only been run against a mock server."""

import derrno
from fauna import fql

# A query is one transaction, and a document ID can be created only once.
CREATE = """
Request.create({ id: ${request}, applied: true })
Order.create({ item: ${item} })
"""
# This takes the ID if it is free, which rejects a copy that arrives later.
SETTLE = "(Request.byId(${request}) ?? Request.create({ id: ${request}, applied: false })).applied"


def settle(client, request, item):
    applied = client.query(fql(SETTLE, request=request)).data
    return derrno.Found() if applied else derrno.RULED_OUT


@derrno.retry(30, "unique", transaction=True, verify=settle)
def create_order(client, request, item):
    """Choose a new `request` ID for each order: a random 63-bit number, as a string."""
    client.query(fql(CREATE, request=request, item=item))
