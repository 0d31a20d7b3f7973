"""The action fetches the base from a server that needs a token, and leaves that token in no file."""
import base64
import json
import os
import subprocess
import sys
import threading
from http.server import BaseHTTPRequestHandler, HTTPServer
from pathlib import Path

SCRIPT = Path(os.environ["LIB"]).resolve().parents[2] / ".github/checkout.py"
LOGIN = base64.b64encode(b"x-access-token:made-up").decode()
HERE = Path.cwd()


class PrivateGit(BaseHTTPRequestHandler):
    def do_GET(self):
        if self.headers.get_all("Authorization") != [f"Basic {LOGIN}"]:
            self.send_error(403)
            return
        path, _, query = self.path.partition("?")
        request = {
            "GIT_PROJECT_ROOT": str(HERE), "GIT_HTTP_EXPORT_ALL": "1", "REQUEST_METHOD": self.command, "PATH_INFO": path,
            "QUERY_STRING": query, "CONTENT_TYPE": self.headers.get("Content-Type", ""), "GIT_PROTOCOL": "version=2"}
        body = self.rfile.read(int(self.headers.get("Content-Length", 0)))
        answer = subprocess.check_output(["git", "http-backend"], input=body, env={**os.environ, **request})
        self.wfile.write(b"HTTP/1.0 200 OK\r\n" + answer)

    do_POST = do_GET


def git(words):
    command = ["git", "-c", "user.name=test", "-c", "user.email=test@example.org", *words.split()]
    return subprocess.check_output(command, text=True).strip()


server = HTTPServer(("127.0.0.1", 0), PrivateGit)
threading.Thread(target=server.serve_forever, daemon=True).start()
address = f"http://127.0.0.1:{server.server_port}"

Path("app.py").touch()
for words in ("init -q -b main", "commit --allow-empty -m one", "commit --allow-empty -m two", "checkout -qb topic",
              "add app.py", "commit -m three", "commit --allow-empty -m four", "checkout -qb trial main", "merge --no-ff -m merge topic"):
    git(words)
first, main, pushed, topic, trial = git("rev-parse main~ main topic~ topic trial").split()
pull = {"pull_request": {"base": {"sha": main}, "head": {"sha": topic}}}

for name, branch, event, base in [("push", "main", {"before": first}, first), ("push", "topic", {"before": pushed}, main),
                                  ("pull_request", "trial", pull, main), ("pull_request", "topic", pull, main)]:
    clone = HERE.parent / f"{name}-{branch}"
    git(f"clone -q --depth=1 --branch={branch} {HERE.as_uri()} {clone}")
    git(f"-C {clone} remote set-url origin {address}/.git")
    Path("event.json").write_text(json.dumps({**event, "repository": {"default_branch": "main"}}))
    job = {**os.environ, "GITHUB_EVENT_NAME": name, "GITHUB_EVENT_PATH": str(HERE / "event.json"), "GITHUB_SHA": trial,
           "GITHUB_REF": f"refs/heads/{branch}", "GITHUB_SERVER_URL": address, "no_proxy": "127.0.0.1"}
    choose_base = [sys.argv[1], "ci-base", "github"]

    assert subprocess.check_output(choose_base, cwd=clone, env=job, text=True) == ""
    subprocess.check_call([sys.executable, SCRIPT, "fetch"], cwd=clone, env={**job, "TOKEN": "made-up"})
    assert subprocess.check_output(choose_base, cwd=clone, env=job, text=True).strip() == base, clone
    assert LOGIN not in (clone / ".git/config").read_text()
