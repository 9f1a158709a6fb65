"""A running client program, and the ports on which its connections are relayed."""

import asyncio
import contextlib
import os
import tempfile

import process

PORTS = 2  # most ZooKeeper clients pause for a second once they have tried every address
ANSWER_TIMEOUT = 150  # seconds; longer than the timeout of any call
SHOWN_ERRORS = 3000  # bytes of the standard error


class Program:
    def __init__(self, command, environment):
        self.command, self.environment = command, os.environ | environment
        self.process = self.run = None
        self.addresses, self.listeners, self.relays = [], [], set()

    async def start(self):
        while len(self.listeners) < PORTS:
            port = process.free_port()
            self.listeners.append(await asyncio.start_server(self.serve, "127.0.0.1", port))
            self.addresses.append(f"127.0.0.1:{port}")
        self.errors = tempfile.TemporaryFile(buffering=0)
        pipes = dict(stdin=asyncio.subprocess.PIPE, stdout=asyncio.subprocess.PIPE)
        self.process = await asyncio.create_subprocess_exec(
            *self.command, env=self.environment, stderr=self.errors, **pipes
        )

    async def stop(self):
        if self.process:
            with contextlib.suppress(ProcessLookupError):
                self.process.kill()
            await self.process.wait()
            self.process = None

    async def serve(self, reader, writer):
        run = self.run
        self.relays.add(asyncio.current_task())
        try:
            if run:
                await run.relay(reader, writer)
        except (EOFError, ConnectionError, asyncio.CancelledError):
            pass
        except Exception as error:
            run.violations.append(f"the relay failed: {error!r}")
        finally:
            self.relays.discard(asyncio.current_task())
            writer.close()

    async def ask(self, command):
        self.process.stdin.write(f"{command}\n".encode())
        async with asyncio.timeout(ANSWER_TIMEOUT):
            return (await self.process.stdout.readline()).decode(errors="replace").strip()

    async def play(self, run):
        """Plays a run. Returns False if the program did not follow the protocol, and stops it."""
        if not self.process:
            await self.start()
        self.errors.seek(0)
        self.errors.truncate()
        await run.prepare()
        self.run = run  # not earlier, because the previous run's client may still be reconnecting
        try:
            await run.play(self)
            return True
        except (ConnectionError, TimeoutError) as error:
            run.note(repr(error))
            await self.stop()
            return False
        finally:
            self.run = None
            for relay in self.relays:
                relay.cancel()

    def recent_errors(self):
        self.errors.seek(0)
        return self.errors.read()[-SHOWN_ERRORS:].decode(errors="replace")
