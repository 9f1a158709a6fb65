"""Classifies exceptions from PyMySQL, mysqlclient, Connector/Python and SQLAlchemy. Argument: a
free port.
"""

import contextlib
import socket
import sys
import threading

import mysql.connector
import MySQLdb
import pymysql
import sqlalchemy
from servers import Link, MariaDB
from process import refusing, until
from scenario import raised

server = MariaDB(int(sys.argv[1]))
ADDRESS = {"host": "127.0.0.1", "user": "root"}


for driver, options in (pymysql, {}), (MySQLdb, {}), (mysql.connector, {"use_pure": True}):

    def connect(port=server.port, **more):
        return driver.connect(port=port, **ADDRESS, **options, **more)

    def connect_with_timeout():
        with contextlib.suppress(driver.Error):  # the timeout also applies to the login
            return connect(database="test", read_timeout=1)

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
        until("a login succeeds", connect_with_timeout),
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
