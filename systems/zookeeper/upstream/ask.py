"""Prints upstream's error codes and messages. See tests/suites/upstream/upstream.py."""

import re

import jvm
from upstream import (
    c_enum,
    go_errors,
    input_codes,
    is_retried,
    library_texts,
    main,
    path,
    print_fact,
    read_source,
    texts,
    tree,
    writer,
)


def kazoo():
    from kazoo.exceptions import EXCEPTIONS
    from kazoo.retry import KazooRetry

    retry = KazooRetry(max_tries=2, delay=0, sleep_func=lambda seconds: None)
    for number in sorted({int(code) for code in input_codes("zookeeper")} | set(EXCEPTIONS)):
        cls = EXCEPTIONS[number] if number in EXCEPTIONS else None
        print_fact("zookeeper", number, "raises", path(cls) if cls else "")
        if cls:
            print_fact("zookeeper", number, "repeats", is_retried(retry, cls()))
    for cls in sorted(tree("kazoo", "kazoo"), key=path):
        if "code" not in vars(cls):  # classes that have a code are covered by the loop above
            print_fact("kazoo", path(cls), "repeats", is_retried(retry, cls()))


def keeper_exception():
    jvm.load("zookeeper")
    from org.apache.zookeeper import KeeperException

    return KeeperException


def java():
    for code in keeper_exception().Code.values():
        print_fact("zookeeper", code.intValue(), "name", code.name())


def keeper_exception_texts():
    """Prints the Java client's message for each code, along with the client's exception classes."""
    exception = keeper_exception()
    message = exception.class_.getDeclaredMethod("getCodeMessage", exception.Code)
    message.setAccessible(True)  # `create` rejects codes that have no exception class
    for code in exception.Code.values():
        text = str(message.invoke(None, code))
        if not text.startswith("Unknown error"):
            writer.writerow(["KeeperException", "", text])
    for nested in exception.class_.getClasses():
        if exception.class_.isAssignableFrom(nested):
            writer.writerow(["KeeperException class", "", nested.getSimpleName()])


def go_zookeeper_texts():
    for _, text in go_errors(["github.com/go-zookeeper/zk"]):
        writer.writerow(["go-zookeeper", "", text])


def source(directory):
    """Extracts the codes from the source of the Java and C clients."""
    java = read_source(
        directory, "zookeeper-server/src/main/java/org/apache/zookeeper/KeeperException.java"
    )
    numbers = dict(re.findall(r"int (\w+) = (-?\d+);", java))
    for name, value in re.findall(r"^ +([A-Z_]+) ?\((-?\w+)\)[,;]", java, re.M):
        print_fact("zookeeper", numbers.get(value, value), "name", name)
    for name, number in c_enum(
        read_source(directory, "zookeeper-client/zookeeper-client-c/include/zookeeper.h"), "ZOK"
    ):
        print_fact("zookeeper", number, "name", name)


def library():
    text = texts("libzookeeper_mt.so", "zerror")  # zerror calls strerror for positive numbers
    library_texts("zookeeper", lambda number: number <= 0 and text(number), range(-256, 1))


main(globals())
