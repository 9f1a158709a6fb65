"""A ZooKeeper server or ensemble whose members can be frozen, killed and restarted.

Arguments: a directory, then the client, peer and election ports of each server.
"""

import os
import socket

from process import Server, until

ZOOKEEPER = os.path.join(os.path.dirname(__file__), "server")


def ask(port, word):
    """Sends a four-letter command and returns the response."""
    with socket.create_connection(("127.0.0.1", port), 2) as link:
        link.sendall(word)
        response = b""
        while more := link.recv(4096):
            response += more
    return response.decode()


class Ensemble:
    """A set of servers, keyed by client port."""

    def __init__(self, directory, ports, configuration="", properties=(), relay=None):
        """`relay` maps a server's index and one of its ports to the port that its peers use."""
        self.directory, self.configuration, self.properties = directory, configuration, properties
        clients = ports[0::3]
        own = public = list(zip(ports[1::3], ports[2::3]))
        if relay:
            public = [[relay(index, port) for port in pair] for index, pair in enumerate(own)]

        def peers(reader):
            # With reconfiguration, the leader's list would replace each server's own.
            text = (
                f"reconfigEnabled={str(not relay).lower()}\nskipACL=yes\nstandaloneEnabled=false\n"
            )
            for index in range(len(own)):
                peer, election = (own if index == reader else public)[index]
                text += f"server.{index + 1}=127.0.0.1:{peer}:{election}\n"
            return text if len(clients) > 1 else ""

        self.servers = {
            port: self.server(index + 1, port, peers(index)) for index, port in enumerate(clients)
        }
        self.names = ",".join(f"127.0.0.1:{port}" for port in self.servers)
        for server in self.servers.values():
            server.up()

    def server(self, id, port, peers):
        home = os.path.join(self.directory, str(id))
        os.makedirs(home)
        with open(os.path.join(home, "myid"), "w") as file:
            file.write(str(id))
        config = os.path.join(home, "zoo.cfg")
        with open(config, "w") as file:
            file.write(
                f"dataDir={home}\nclientPort={port}\nclientPortAddress=127.0.0.1\n"
                "admin.enableServer=false\ntickTime=500\ninitLimit=60\nsyncLimit=6\n"
                "maxSessionTimeout=60000\n4lw.commands.whitelist=srvr\n"
                + self.configuration
                + peers
            )
        java = [ZOOKEEPER, config, *self.properties]
        return Server(java, os.path.join(home, "log"), lambda: "Mode:" in ask(port, b"srvr"))

    def settled(self):
        """Waits until there is one leader and all other servers are followers."""

        def modes():
            return [
                ask(port, b"srvr").partition("Mode: ")[2].split("\n")[0] for port in self.servers
            ]

        until(
            "one server leads, the others follow",
            lambda: sorted(modes()) == ["follower"] * (len(self.servers) - 1) + ["leader"],
        )

    def leader(self):
        """Returns the leader's port."""

        def found():
            return next(
                (port for port in self.servers if "Mode: leader" in ask(port, b"srvr")), None
            )

        return until("a server leads", found)
