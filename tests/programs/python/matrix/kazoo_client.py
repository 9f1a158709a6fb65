"""kazoo in the fault matrix and the explorer."""

import derrno
from dialog import serve
from kazoo.client import KazooClient

DEADLINE = 60  # seconds
RECONNECT = {"max_tries": -1, "max_delay": 1}  # as in the guide


class Client:
    def open(self, address, name, timeout):
        self.client = KazooClient(address, timeout=timeout, connection_retry=RECONNECT)
        self.root, self.attempt_timeout = f"/{name}", timeout
        self.client.start()

    def close(self):
        self.client.stop()
        self.client.close()

    def zk(self, timeout=DEADLINE):
        receipts, patience = f"{self.root}-receipts", self.attempt_timeout
        return derrno.ZooKeeper(self.client, receipts, timeout, attempt_timeout=patience)

    def lock(self):
        self.held = self.client.Lock(f"{self.root}/lock")
        self.held.acquire()

    def resume(self, _write, doubt):
        if not self.zk().settle(doubt.receipt):
            raise RuntimeError("the write was not applied")

    def plain(self, key, timeout=DEADLINE):
        loop = derrno.retry(timeout, "single_write", new_session=True)
        loop(self.client.create)(f"{self.root}/{key}-", sequence=True)

    def create(self, key, timeout=DEADLINE):
        return self.zk(timeout).create(f"{self.root}/{key}", key.encode())

    def sequential(self, key, timeout=DEADLINE):
        return self.zk(timeout).create(f"{self.root}/{key}-", key.encode(), sequence=True)

    def ephemeral(self, key, timeout=DEADLINE):
        return self.zk(timeout).create(f"{self.root}/{key}", key.encode(), ephemeral=True)

    def update(self, key, timeout=DEADLINE, revision=-1):
        return self.set(self.zk(timeout), key, revision)

    def locked(self, key, timeout=DEADLINE, revision=-1):
        # kazoo's lock does not notice that it has been lost, so it still names its node.
        return self.set(self.zk(timeout).with_lock(self.held), key, revision)

    def set(self, zk, key, revision):
        stat = zk.set(f"{self.root}/data", key.encode(), revision)
        return stat and stat.version

    def delete(self, key, timeout=DEADLINE, revision=-1):
        self.zk(timeout).delete(f"{self.root}/{key}", revision)

    def transaction(self, key, timeout=DEADLINE, revision=-1):
        return self.set_and_create(key, timeout, revision, f"{key}-", sequence=True)

    def mixed(self, key, timeout=DEADLINE, revision=-1):
        return self.set_and_create(key, timeout, revision, key, ephemeral=True)

    def set_and_create(self, key, timeout, revision, name, **flags):
        transaction = self.zk(timeout).transaction()
        transaction.set_data(f"{self.root}/data", key.encode(), revision)
        transaction.create(f"{self.root}/{name}", key.encode(), **flags)
        results = transaction.commit()
        return results and results[0].version


serve(Client())
