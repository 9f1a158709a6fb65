"""Prints upstream's error codes and messages. See tests/suites/upstream/upstream.py."""

from upstream import go_errors, main, print_fact

CLIENT = "go.etcd.io/etcd/client/v3"


def client():
    packages = [
        "go.etcd.io/etcd/api/v3/v3rpc/rpctypes",
        CLIENT,
        f"{CLIENT}/concurrency",
        f"{CLIENT}/ordering",
    ]
    more = [
        (CLIENT, "ErrKeepAliveHalted", "ErrKeepAliveHalted{}"),
        ("go.etcd.io/raft/v3", "ErrProposalDropped", "ErrProposalDropped"),
    ]
    # Most errors also have an ErrGRPC* variable for their wire form. The first name that does not
    # contain GRPC takes precedence.
    names = {}
    for name, text in sorted(go_errors(packages, more), key=lambda error: "GRPC" in error[0]):
        names.setdefault(text.rpartition(" desc = ")[2], name.replace("GRPC", ""))
    for text, name in names.items():
        print_fact("etcd", name, "sends", text)


main(globals())
