"""An application with SQLite and uploaded files. Each row names a file and its hash."""

import hashlib
import os
import signal
import sqlite3
import sys
import time


def serve() -> None:
    signal.signal(signal.SIGTERM, lambda *_: sys.exit())
    os.makedirs("/data/uploads", exist_ok=True)
    database = sqlite3.connect("/data/notes.db")
    database.execute("PRAGMA journal_mode = WAL")
    database.execute("CREATE TABLE IF NOT EXISTS notes (id INTEGER PRIMARY KEY, file TEXT, hash TEXT, time REAL)")
    print("found", len(database.execute("SELECT id FROM notes").fetchall()), flush=True)
    while True:
        if os.environ.get("WRITES"):
            content = os.urandom(20_000)
            digest = hashlib.sha256(content).hexdigest()
            with open("/data/upload.part", "wb") as file:
                file.write(content)
            os.rename("/data/upload.part", f"/data/uploads/{digest} ü")
            row = database.execute("INSERT INTO notes VALUES (NULL, ?, ?, ?)", (f"{digest} ü", digest, time.time()))
            database.commit()
            print("row", row.lastrowid, digest, time.time(), flush=True)
        time.sleep(0.1)


def snapshot() -> None:
    if os.path.exists("/data/fail"):
        sys.exit("the snapshot has failed on purpose")
    if not os.path.exists("/data/write-nothing"):
        sqlite3.connect("/data/notes.db").execute("VACUUM INTO '/backup/notes.db'")


def dump() -> None:
    """Prints each row with the hash that its file has."""
    database = sqlite3.connect("/data/notes.db")
    assert database.execute("PRAGMA integrity_check").fetchall() == [("ok",)]
    for number, name in database.execute("SELECT id, file FROM notes"):
        with open(f"/data/uploads/{name}", "rb") as file:
            print(number, hashlib.sha256(file.read()).hexdigest())


{"serve": serve, "snapshot": snapshot, "dump": dump}[sys.argv[1]]()
