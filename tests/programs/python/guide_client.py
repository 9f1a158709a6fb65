"""A fixture for the examples in docs/PYTHON.md: a kazoo-like client that applies its first write
but loses the response.
"""

import sys

import derrno

sys.modules["kazoo.exceptions"] = sys.modules[__name__]  # kazoo need not be installed


class ConnectionLoss(Exception):
    __module__ = "kazoo.exceptions"


class NodeExistsError(Exception):
    __module__ = "kazoo.exceptions"


class Client:
    nodes, losses = {}, 1

    def get(self, path):
        return self.nodes.get(path), None  # the data and the stat

    def create(self, path, data):
        if path in self.nodes:
            raise NodeExistsError
        self.nodes[path] = data
        if self.losses:
            self.losses -= 1
            raise ConnectionLoss
        return path


client = Client()
