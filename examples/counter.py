"""Increments a kazoo counter 40 times while the response to every fifth write is dropped, first
through kazoo itself and then through derrno's wrapper.

The argument is a ZooKeeper address, such as 127.0.0.1:2181. Prints the reported outcomes and the
stored values.
"""

import asyncio
import sys
import threading

import derrno
from kazoo.client import KazooClient

WRITES = [opcode.to_bytes(4, "big") for opcode in (5, 14)]  # setData and multi


async def frame(stream):
    size = await stream.readexactly(4)
    return size + await stream.readexactly(int.from_bytes(size, "big"))


async def lossy(server):
    """Starts a proxy that drops the connection instead of forwarding the response to every fifth
    write. Returns the proxy's address.
    """
    writes = 0

    async def link(client_in, client_out):
        server_in, server_out = await asyncio.open_connection(*server.split(":"))
        dropped = set()

        async def requests():
            nonlocal writes
            server_out.write(await frame(client_in))  # the connect request
            while True:
                request = await frame(client_in)
                writes += request[8:12] in WRITES
                if request[8:12] in WRITES and writes % 5 == 0:
                    dropped.add(request[4:8])
                server_out.write(request)

        async def responses():
            while (response := await frame(server_in))[4:8] not in dropped:
                client_out.write(response)

        tasks = [asyncio.ensure_future(requests()), asyncio.ensure_future(responses())]
        await asyncio.wait(tasks, return_when=asyncio.FIRST_COMPLETED)
        for task in tasks:
            task.cancel()
        await asyncio.gather(*tasks, return_exceptions=True)
        client_out.close()
        server_out.close()

    proxy = await asyncio.start_server(link, "127.0.0.1", 0)
    return "{}:{}".format(*proxy.sockets[0].getsockname())


def count(zk, path):
    """Increments a counter 40 times. Returns the number of successful increments, the number of
    in-doubt increments, and the stored value.
    """
    counter, done, doubt = zk.Counter(path), 0, 0
    for _ in range(40):
        try:
            counter += 1
            done += 1
        except derrno.InDoubt:
            doubt += 1
    return done, doubt, counter.value


loop = asyncio.new_event_loop()
threading.Thread(target=loop.run_forever, daemon=True).start()
hosts = asyncio.run_coroutine_threadsafe(lossy(sys.argv[1]), loop).result()
client = KazooClient(hosts)
client.start()
print("| 40 times `counter += 1` | done | in doubt | the server has |\n| --- | --- | --- | --- |")
print("| kazoo's own retry | {} | {} | **{}** |".format(*count(client, "/with-kazoo")))
zk = derrno.ZooKeeper(client, "/receipts")
counts = count(zk, "/with-derrno")
print("| with derrno's ready-made ZooKeeper call | {} | {} | **{}** |".format(*counts))
client.stop()
