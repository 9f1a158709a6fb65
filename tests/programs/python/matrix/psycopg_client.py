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
        self.retry = derrno.retry(
            DEADLINE, transaction=True, new_session=True, reconnect=self.reconnect
        )

    def close(self):
        self.db.close()

    def reconnect(self, _attempt):
        self.db.close()
        self.db = psycopg.connect(self.conninfo, autocommit=True)

    def plain(self, key):
        for attempt in self.retry:
            with attempt:
                self.db.execute(INSERT, [key])

    def pipeline(self, key):
        for attempt in self.retry:
            with attempt, self.db.pipeline(), derrno.transaction(self.db):
                self.db.execute(INSERT, [key])

    def transaction(self, key):
        for attempt in self.retry:
            with attempt, derrno.transaction(self.db):
                self.db.execute(INSERT, [key])

    @derrno.retry(DEADLINE, transaction=True, new_session=True)
    async def asyncio(self, key):
        db = await psycopg.AsyncConnection.connect(self.conninfo)
        async with db, derrno.transaction(db):
            await db.execute(INSERT, [key])

    def recipe(self, key, **options):
        write_once(self.conninfo, key, lambda db: db.execute(INSERT, [key]), DEADLINE, **options)


serve(Client())
