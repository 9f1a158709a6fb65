"""Stores an order in Fauna exactly once. This has only been run against a mock server."""

import derrno
from fauna import fql
from fauna.errors import FaunaError


def create_order(client, order_id, item, timeout=30, **options):
    query = fql("Order.create({ id: ${id}, item: ${item} }); null", id=order_id, item=item)
    for attempt in derrno.retry(timeout, "idempotent", transaction=True, **options):
        with attempt:
            try:
                client.query(query)
            except FaunaError as error:
                if error.code != "document_id_exists":  # an earlier copy created it
                    raise
