"""The fault matrix's program for Fauna's Python driver."""

from datetime import timedelta

import derrno
import dialog
import fauna
from fauna.client import Client
from recipes.fauna_orders import create_order


class Fauna:
    def open(self, address, name, seconds):
        fauna.global_http_client = None  # it would keep the first client's timeout
        timeout = timedelta(seconds=seconds)
        self.client = Client(f"http://{address}", "secret", http_read_timeout=timeout)

    def close(self):
        self.client.close()

    @derrno.retry(30, "single_write")
    def plain(self, key):
        self.client.query(fauna.fql("Order.create({ item: ${item} })", item=key))

    def recipe(self, key, age=None):
        create_order(self.client, key, key, resumed=age is not None)


dialog.serve(Fauna())
