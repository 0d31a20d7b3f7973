#!/usr/bin/env python3
"""A minimal npm registry that serves the packages in a directory on 127.0.0.1.

Usage: registry.py FOLDER. Prints its URL, and runs until it is killed.
"""
import hashlib
import http.server
import json
import pathlib
import sys
import tarfile
import urllib.parse


class Registry(http.server.BaseHTTPRequestHandler):
    answers = {}

    def do_GET(self):
        body = self.answers.get(urllib.parse.unquote(self.path))
        self.send_response(200 if body else 404)
        self.send_header("Content-Length", str(len(body or b"")))
        self.end_headers()
        self.wfile.write(body or b"")

    def log_message(self, *_):
        pass


server = http.server.ThreadingHTTPServer(("127.0.0.1", 0), Registry)
address = f"http://127.0.0.1:{server.server_port}"
for path in pathlib.Path(sys.argv[1]).glob("npm-*.tgz"):
    with tarfile.open(path) as archive:
        manifest = json.load(archive.extractfile("package/package.json"))
    name, version, data = manifest["name"], manifest["version"], path.read_bytes()
    manifest["dist"] = {"tarball": f"{address}/{path.name}", "shasum": hashlib.sha1(data).hexdigest()}
    known = {"name": name, "dist-tags": {"latest": version}, "versions": {version: manifest}}
    Registry.answers |= {f"/{path.name}": data, f"/{name}": json.dumps(known).encode()}
print(f"{address}/", flush=True)
server.serve_forever()
