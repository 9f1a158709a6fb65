"""Decoders that find the error, if there is one, in the bytes that a client has received."""

from ._native import (
    Decoded,
    dqlite,
    fauna,
    fluss,
    grpc,
    http,
    http2,
    mqtt,
    nats,
    quic,
    sqlstate,
    tls,
    zookeeper,
    zookeeper_results,
)

__all__ = [
    "Decoded",
    "dqlite",
    "fauna",
    "fluss",
    "grpc",
    "http",
    "http2",
    "mqtt",
    "nats",
    "quic",
    "sqlstate",
    "tls",
    "zookeeper",
    "zookeeper_results",
]
