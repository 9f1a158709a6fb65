"""kazoo's `counter += 1`, 40 times, when the answer to each fifth write is lost: with kazoo's own retry, and with derrno's.

Argument: the address of a ZooKeeper, such as 127.0.0.1:2181. Prints what each was told, and what the server has.
"""

import asyncio
import sys
import threading

from kazoo.client import KazooClient, KazooState

import derrno

SET = (5).to_bytes(4, "big")  # the type of a request that writes


async def frame(stream):
    size = await stream.readexactly(4)
    return size + await stream.readexactly(int.from_bytes(size, "big"))


async def lossy(server):
    """A proxy of the server that drops the answer to each fifth write, and the link with it; gives its address."""
    writes = 0

    async def link(client_in, client_out):
        server_in, server_out = await asyncio.open_connection(*server.split(":"))
        dropped = set()

        async def requests():
            nonlocal writes
            server_out.write(await frame(client_in))  # it opens the session
            while True:
                request = await frame(client_in)
                writes += request[8:12] == SET
                if request[8:12] == SET and writes % 5 == 0:
                    dropped.add(request[4:8])
                server_out.write(request)

        async def answers():
            while (answer := await frame(server_in))[4:8] not in dropped:
                client_out.write(answer)

        ways = [asyncio.ensure_future(requests()), asyncio.ensure_future(answers())]
        await asyncio.wait(ways, return_when=asyncio.FIRST_COMPLETED)
        for way in ways:
            way.cancel()
        await asyncio.gather(*ways, return_exceptions=True)
        client_out.close()
        server_out.close()

    proxy = await asyncio.start_server(link, "127.0.0.1", 0)
    return "{}:{}".format(*proxy.sockets[0].getsockname())


def count(zk, path):
    """Adds 1 to a counter, 40 times: how often that was called done, and in doubt, and what the server has."""
    connected = threading.Semaphore(0)
    zk.start()
    zk.add_listener(lambda state: state == KazooState.CONNECTED and connected.release())
    counter, done, doubt = zk.Counter(path), 0, 0
    for _ in range(40):
        try:
            counter += 1
            done += 1
        except derrno.RetryError as error:
            doubt += error.in_doubt
            assert connected.acquire(timeout=60), "kazoo does not connect again"
    value = counter.value
    zk.stop()
    return done, doubt, value


loop = asyncio.new_event_loop()
threading.Thread(target=loop.run_forever, daemon=True).start()
hosts = asyncio.run_coroutine_threadsafe(lossy(sys.argv[1]), loop).result()
zk = KazooClient(hosts)
print("| 40 times `counter += 1` | done | in doubt | the server has |\n| --- | --- | --- | --- |")
print("| kazoo's own retry | {} | {} | **{}** |".format(*count(zk, "/with-kazoo")))

zk = KazooClient(hosts)
retry = derrno.retry(30)
zk.retry = lambda call, *args, **kwargs: retry(call)(*args, **kwargs)
print("| with these two lines | {} | {} | **{}** |".format(*count(zk, "/with-derrno")))
