"""kazoo in the fault matrix."""

import derrno
from dialog import serve
from kazoo.client import KazooClient

DEADLINE = 60  # seconds


class Client:
    def open(self, address, name, timeout):
        self.root, self.client = f"/{name}", KazooClient(address, timeout=timeout)
        self.client.start()
        self.zk = derrno.ZooKeeper(self.client, DEADLINE, attempt_timeout=timeout)

    def close(self):
        self.client.stop()
        self.client.close()

    def lock(self):
        self.held = self.client.Lock(f"{self.root}/lock")
        self.held.acquire()

    @derrno.retry(DEADLINE, "single_write", new_session=True)
    def plain(self, key):
        self.client.create(f"{self.root}/{key}-", sequence=True)

    def wrapped(self, key):
        self.zk.create(f"{self.root}/{key}-", sequence=True)

    def multi(self, key):
        with self.zk.transaction() as transaction:
            transaction.create(f"{self.root}/{key}-", sequence=True)

    def recipe(self, key, age=None):
        self.zk.create_once(f"{self.root}/{key}", key.encode(), resumed=age is not None)

    def sequential(self, key, age=None):
        self.zk.create_sequential_once(self.root, b"", key, resumed=age is not None)

    def claim(self, key, age=None):
        self.zk.claim(f"{self.root}/{key}", key.encode(), resumed=age is not None)

    def locked(self, key):
        self.zk.set_locked(self.held, f"{self.root}/data", key.encode())


serve(Client())
