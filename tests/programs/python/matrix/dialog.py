"""The client's side of the protocol in tests/suites/matrix/README.md."""

import asyncio
import contextlib
import inspect
import pathlib
import sys

import derrno

sys.path.append(str(pathlib.Path(__file__).parents[4] / "examples"))
OPTIONS = {"resumed": "age", "timeout": "timeout"}


def serve(client):
    """Calls the client's methods, which may be async: `open(address, name, seconds)`, `close()`,
    `lock()`, and one for each write, which receives the key. A plain write may also receive
    `timeout`, and a recipe `age`, the seconds since its key was first sent.
    """

    async def call(method, *arguments, **options):
        result = getattr(client, method)(*arguments, **options)
        if inspect.isawaitable(result):
            await result

    async def answer(command, *words):
        try:
            if command == "write":
                options = {OPTIONS[words[2]]: int(words[3]) / 1000} if words[2:] else {}
                await call(*words[:2], **options)
                return "done"
            if command == "open":
                await call("open", *words[:2], int(words[2]) / 1000)
            elif command == "close":
                with contextlib.suppress(Exception):
                    await call("close")
            else:
                await call(command)
            return "ok"
        except derrno.InDoubt as error:
            return f"doubt {str(error)!r}"
        except Exception as error:
            return f"{'failed' if command == 'write' else 'error'} {error!r}"

    async def main():
        while line := await asyncio.to_thread(sys.stdin.readline):
            print(await answer(*line.split()), flush=True)

    asyncio.run(main())
