"""nats-py in the fault matrix."""

import time

import derrno
import nats
from dialog import serve

DEADLINE = 60  # seconds


class Client:
    async def open(self, address, name, timeout):
        self.name, self.nc = name, await nats.connect(f"nats://{address}")
        self.attempt_timeout = timeout
        self.js = derrno.JetStream(self.nc, DEADLINE, attempt_timeout=timeout)
        self.kv = await self.js.key_value(name)

    async def close(self):
        await self.nc.close()

    async def plain(self, key, timeout=DEADLINE):
        await derrno.retry(timeout, "single_write")(self.js.client.publish)(f"{self.name}.{key}")

    async def put(self, key, timeout=None):
        kv = self.kv
        if timeout:
            js = derrno.JetStream(self.nc, timeout, attempt_timeout=self.attempt_timeout)
            kv = await js.key_value(self.name)
        await kv.put(key, b"")

    async def recipe(self, key, age=None):
        resume = None if age is None else derrno.Resume(key, time.time() - age)
        await self.js.publish(f"{self.name}.{key}", id=key, resume=resume)

    async def create(self, key, age=None):
        await self.kv.create(key, key.encode(), resumed=age is not None)


serve(Client())
