"""Finds and builds the client programs that are registered in clients/."""

import pathlib
import runpy


def languages():
    """Returns the variables of each language's file."""
    files = sorted(pathlib.Path(__file__).parent.glob("clients/*.py"))
    return [runpy.run_path(str(file)) for file in files]


def clients(choice="all"):
    """Returns the clients that have `choice` as their name, language or system."""
    return [
        client
        for language in languages()
        for client in language["CLIENTS"]
        if choice.lower() in ("all", client.name.lower(), client.language.lower(), client.system)
    ]


def build(chosen, directory):
    """Builds the programs, and returns the command line of each client."""
    commands = {}
    for client in chosen:
        scratch = pathlib.Path(directory, client.language)
        scratch.mkdir(exist_ok=True)
        commands[client] = client.command(scratch)
    return commands
