#!/usr/bin/env python3
"""Serves FOLDER/NAME as the web server NAME, and logs each request. Usage: servers.py ADDRESS FOLDER"""

import sys
from http.server import SimpleHTTPRequestHandler, ThreadingHTTPServer
from os import chdir


class Handler(SimpleHTTPRequestHandler):
    protocol_version = "HTTP/1.1"

    def translate_path(self, path: str) -> str:
        return super().translate_path(f"/{self.headers['Host']}{path}")

    def log_request(self, code: int | str = "-", size: int | str = "-") -> None:
        print(self.client_address[0], int(code), f"{self.headers['Host']}{self.path}", size, flush=True)


if __name__ == "__main__":
    chdir(sys.argv[2])
    ThreadingHTTPServer((sys.argv[1], 80), Handler).serve_forever()
