"""nats-py in the fault matrix."""

import derrno
import nats
from dialog import serve
from recipes import nats as recipes

DEADLINE, DUPLICATE_WINDOW = 60, 120  # seconds


class Client:
    async def open(self, address, name, timeout):
        self.name, self.nc = name, await nats.connect(f"nats://{address}")
        self.js = self.nc.jetstream(timeout=timeout)
        self.kv = await derrno.retry(DEADLINE, "read")(self.js.key_value)(name)

    async def close(self):
        await self.nc.close()

    @derrno.retry(DEADLINE)
    async def plain(self, key):
        await self.js.publish(f"{self.name}.{key}")

    async def recipe(self, key, **options):
        await recipes.publish(self.js, f"{self.name}.{key}", b"", key, DUPLICATE_WINDOW, **options)

    async def create(self, key, **options):
        await recipes.create(self.kv, key, key.encode(), DEADLINE, **options)


serve(Client())
