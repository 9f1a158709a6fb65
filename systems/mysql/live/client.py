"""Classifies exceptions from PyMySQL, mysqlclient, Connector/Python and SQLAlchemy. Argument: a
free port.
"""

import socket
import sys
import threading

import derrno
import mysql.connector
import MySQLdb
import pymysql
import scenario
import sqlalchemy
from servers import Link, MariaDB
from process import refusing

server = MariaDB(int(sys.argv[1]))
ADDRESS = {"host": "127.0.0.1", "user": "root"}


def raised(what, call, *arguments, **how):
    try:
        call(*arguments)
    except Exception as error:
        return scenario.show(
            f"{what}: {type(error).__module__}.{type(error).__name__}",
            derrno.from_error(error, **how),
        )
    raise AssertionError(f"{what}: no exception")


for driver, options in (
    (pymysql, {"read_timeout": 1}),
    (MySQLdb, {"read_timeout": 1}),
    (mysql.connector, {"read_timeout": 1, "use_pure": True}),
):

    def connect(port=server.port, **more):
        return driver.connect(port=port, **ADDRESS, **options, **more)

    def execute(link, sql):
        link.cursor().execute(sql)

    link = connect(database="test")
    raised("a duplicate key", execute, link, "INSERT INTO log VALUES (0)")
    raised("a syntax error", execute, link, "SELEC 1")
    number = link.connection_id if driver is mysql.connector else link.thread_id()
    Link(server.port).do(f"KILL {number}")
    server.gone(number)
    raised("a terminated session", execute, link, "SELECT 1")
    raised("a statement after it", execute, link, "SELECT 1")
    raised(
        "a response that takes too long",
        execute,
        connect(database="test"),
        f"INSERT INTO log SELECT {number} + SLEEP(60)",
    )
    with refusing() as port:
        raised("connection refused", connect, port)
    with socket.create_server(("127.0.0.1", 0)) as silent:
        threading.Thread(target=lambda: silent.accept()[0].close()).start()
        raised("a server that hangs up", connect, silent.getsockname()[1])

with sqlalchemy.create_engine(
    f"mysql+pymysql://root@127.0.0.1:{server.port}/test"
).connect() as link:
    insert = sqlalchemy.text("INSERT INTO log VALUES (0)")
    raised("a duplicate key", link.execute, insert)
    link.rollback()
    raised("the same, unwrapped", link.execute, insert, wrapped=True)
