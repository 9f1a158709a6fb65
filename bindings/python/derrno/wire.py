"""Decoders that find the error, if there is one, in the bytes that a client has received."""

from ._native import (
    Decoded,
    dqlite,
    fauna,
    fluss,
    http,
    mqtt,
    nats,
    zookeeper,
    zookeeper_results,
)

__all__ = [
    "Decoded",
    "dqlite",
    "fauna",
    "fluss",
    "http",
    "mqtt",
    "nats",
    "zookeeper",
    "zookeeper_results",
]
