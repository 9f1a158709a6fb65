"""kazoo in the fault matrix."""

import derrno
from dialog import serve
from kazoo.client import KazooClient
from recipes import zookeeper as recipes

DEADLINE = 60  # seconds


class Client:
    def open(self, address, name, timeout):
        self.root, self.zk = f"/{name}", KazooClient(address, timeout=timeout)
        self.zk.start()

    def close(self):
        self.zk.stop()
        self.zk.close()

    def lock(self):
        self.held = self.zk.Lock(f"{self.root}/lock")
        self.held.acquire()

    @derrno.retry(DEADLINE, new_session=True)
    def plain(self, key):
        self.zk.create(f"{self.root}/{key}-", sequence=True)

    def recipe(self, key, **options):
        recipes.create(self.zk, self.root, key, key.encode(), DEADLINE, **options)

    def sequential(self, key, **options):
        recipes.create_sequential(self.zk, self.root, b"", key, DEADLINE, **options)

    def claim(self, key, **options):
        recipes.claim(self.zk, f"{self.root}/{key}", key.encode(), DEADLINE, **options)

    def locked(self, key, **options):
        path = f"{self.root}/data"
        recipes.set_locked(self.zk, self.held, path, key.encode(), DEADLINE, **options)


serve(Client())
