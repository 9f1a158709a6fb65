"""The client's side of the protocol in tests/suites/matrix/README.md."""

import asyncio
import contextlib
import functools
import inspect
import pathlib
import sys

import derrno

sys.path.append(str(pathlib.Path(__file__).parents[4] / "examples"))
MILLISECONDS = {"resumed": "age", "timeout": "timeout"}  # the parameter for each such option


def options(words):
    return {
        MILLISECONDS.get(name, name): int(number) / 1000 if name in MILLISECONDS else int(number)
        for name, number in zip(words[::2], words[1::2])
    }


def serve(client):
    """Calls the client's methods, which may be async: `open(address, name, seconds)`, `close()`,
    `lock()`, `resume(write, doubt)`, and one for each write. A write receives the key, and may
    receive `timeout`, `revision`, or `age`, the seconds since its key was first sent. It returns
    its result, or None.
    """
    unsettled = None  # the last write that ended in doubt, and its exception

    async def call(method, *arguments):
        result = method(*arguments)
        return await result if inspect.isawaitable(result) else result

    async def outcome(method, *arguments):
        nonlocal unsettled
        try:
            result = await call(method, *arguments)
            return f"done {'unknown' if result is None else result}"
        except derrno.InDoubt as error:
            unsettled = unsettled if arguments else (method, error)
            return f"doubt {error.stop_reason} {str(error)!r}"
        except Exception as error:
            return f"failed {error!r}"

    async def answer(command, *words):
        if command == "write":
            write = functools.partial(getattr(client, words[0]), words[1], **options(words[2:]))
            return await outcome(write)
        if command == "resume":
            return await outcome(client.resume, *unsettled)
        try:
            if command == "open":
                await call(client.open, *words[:2], int(words[2]) / 1000)
            elif command == "close":
                with contextlib.suppress(Exception):
                    await call(client.close)
            else:
                await call(getattr(client, command))
            return "ok"
        except Exception as error:
            return f"error {error!r}"

    async def main():
        while line := await asyncio.to_thread(sys.stdin.readline):
            print(await answer(*line.split()), flush=True)

    asyncio.run(main())
