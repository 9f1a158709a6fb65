"""Writes rows to Fluss exactly once, using tables that ignore a second or outdated copy."""

import asyncio

import derrno
import fluss

# Append: the table keeps the first row for each key, so its changelog has each row once. Choose a
# new key for each row.
APPEND = {"table.merge-engine": "first_row"}
# Upsert: the table keeps the row with the highest version, so a late copy cannot overwrite a newer
# row. Increase the version for each change to a key.
UPSERT = {"table.merge-engine": "versioned", "table.merge-engine.versioned.ver-column": "version"}

ATTEMPT_TIMEOUT = 5  # seconds; by default, pyfluss itself retries forever


def classify(error):
    code = derrno.from_error(error)
    if code.name == "TABLE_NOT_EXIST":  # pyfluss also says this if no tablet server is reachable
        return derrno.from_error("fluss", "LEADER_NOT_AVAILABLE_EXCEPTION")
    return code


class Table:
    """An existing table that has a primary key, and the properties APPEND or UPSERT."""

    def __init__(self, bootstrap, path):
        self.config, self.path = fluss.Config({"bootstrap.servers": bootstrap}), path
        self.writer = None

    @derrno.retry(120, "idempotent", new_session=True, classify_with=classify)
    async def write(self, row):
        try:
            await asyncio.wait_for(self.send(row), ATTEMPT_TIMEOUT)
        except Exception:
            self.writer = None  # in pyfluss 1.0.0, a writer can stall for good after a failover
            raise

    async def send(self, row):
        if self.writer is None:
            connection = await fluss.FlussConnection.create(self.config)
            self.writer = (await connection.get_table(self.path)).new_upsert().create_writer()
        await self.writer.upsert(row).wait()
