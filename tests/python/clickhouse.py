"""Tests the ClickHouse server configuration files with chdb's embedded engine, which expects the
XML file to be named udf_config.xml.
"""

import pathlib
import shutil
import sys

import chdb

source, home = map(pathlib.Path, sys.argv[1:])
shutil.copy(source / "derrno_code.py", home)
shutil.copyfile(source / "derrno_function.xml", home / "udf_config.xml")
lines = "KeeperErrorCode = ConnectionLoss for /x", "all is well", "database is locked (code 517)"
sql = f"SELECT code(if(number % 4 = 3, '', {list(lines)}[number % 4 + 1])) AS found, count(*) FROM numbers(100000) GROUP BY found ORDER BY found"
reported = str(chdb.query(sql, udf_path=str(home)))
assert (
    reported
    == '"sqlite:517 SQLITE_BUSY_SNAPSHOT",25000\n"zookeeper:-4 CONNECTIONLOSS",25000\n\\N,50000\n'
), reported
