#!/usr/bin/python3
"""Stands in for the server of the manual. It keeps the paths of the requests, and replicates nothing."""

import http.server
import os
import shutil
import signal
import sys


class Handler(http.server.BaseHTTPRequestHandler):
    def do_GET(self) -> None:
        if self.path != "/ready":
            with open("/data/log", "a") as log:
                print(self.path, file=log)
        self.send_response(200)
        self.end_headers()


if sys.argv[1] == "snapshot":
    shutil.copy("/data/log", sys.argv[2])
else:
    signal.signal(signal.SIGTERM, lambda *_: sys.exit())
    if not os.path.exists("/data/log"):
        with open("/data/log", "w") as first:
            print("founded", file=first)
    http.server.HTTPServer(("", 7000), Handler).serve_forever()
