"""The fault matrix's program for pyfluss."""

import asyncio

import derrno
import dialog
import fluss
from recipes import fluss_tables

PLAIN, RECIPE = (fluss.TablePath("fluss", name) for name in ("plain", "recipe"))


class Fluss:
    # A dropped connection that has an unsent write can spin forever; see docs/systems/fluss.md.
    kept = []

    async def open(self, address, name, seconds):
        config, self.seconds = (
            fluss.Config(fluss_tables.SETTINGS | {"bootstrap.servers": address}),
            seconds,
        )
        self.connection = await fluss.FlussConnection.create(config)
        self.kept.append(self.connection)

    def close(self):
        pass

    async def plain(self, key):
        get_table = derrno.retry(30, "read")(self.get_table)
        writer = (await get_table()).new_append().create_writer()
        async for attempt in derrno.retry(30, "single_write"):
            with attempt:
                await asyncio.wait_for(writer.append([key]).wait(), self.seconds)

    async def get_table(self):
        return await self.connection.get_table(PLAIN)

    async def recipe(self, key, age=None):
        await fluss_tables.write(self.connection, RECIPE, {"id": key}, resumed=age is not None)


dialog.serve(Fluss())
