"""psycopg in the fault matrix."""

import derrno
import psycopg
from dialog import serve
from recipes.postgresql_orders import write_once

DEADLINE = 60  # seconds
INSERT = "INSERT INTO orders (item) VALUES (%s)"


class Client:
    def open(self, address, name, _timeout):
        self.conninfo = f"postgresql://{name}@{address}/postgres"
        self.db = psycopg.connect(self.conninfo, autocommit=True)

    def retry(self, timeout):
        return derrno.retry(timeout, "transaction", new_session=True, reconnect=self.reconnect)

    def close(self):
        self.db.close()

    def reconnect(self, _attempt):
        self.db.close()
        self.db = psycopg.connect(self.conninfo, autocommit=True)

    def plain(self, key, timeout=DEADLINE):
        for attempt in self.retry(timeout):
            with attempt:
                self.db.execute(INSERT, [key])

    def pipeline(self, key, timeout=DEADLINE):
        for attempt in self.retry(timeout):
            with attempt, self.db.pipeline(), derrno.transaction(self.db):
                self.db.execute(INSERT, [key])

    def transaction(self, key, timeout=DEADLINE):
        for attempt in self.retry(timeout):
            with attempt, derrno.transaction(self.db):
                self.db.execute(INSERT, [key])

    async def asyncio(self, key, timeout=DEADLINE):
        @derrno.retry(timeout, "transaction", new_session=True)
        async def insert():
            db = await psycopg.AsyncConnection.connect(self.conninfo)
            async with db, derrno.transaction(db):
                await db.execute(INSERT, [key])

        await insert()

    def recipe(self, key, age=None):
        def insert(db):
            db.execute(INSERT, [key])

        write_once(self.conninfo, key, insert, DEADLINE, resumed=age is not None)


serve(Client())
