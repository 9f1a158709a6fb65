"""Checks that the package's Literal types match the vocabulary in the tables."""

import typing

from derrno import _words, no_response
from derrno._native import vocabulary

for name, words in vocabulary():
    assert list(typing.get_args(getattr(_words, name))) == words, (
        f"bindings/python/derrno/_words.py, {name}: now {words}"
    )
for operation in typing.get_args(_words.Operation):
    no_response().may_retry(operation)  # raises ValueError for an unknown name
aliases = {name for name in vars(_words) if name[0].isupper()} - {"Literal", "TypeAlias"}
assert aliases == {"Operation", *dict(vocabulary())}
