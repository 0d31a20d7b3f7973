"""`add` keeps the layout of the settings, only prints with `--dry-run`, and changes nothing the second time."""
from pathlib import Path

from mocks import attempt, commit, expect, put, run

put("blog.yml", "services: {web: {image: 'example/blog:1.0'}}\n")
put("shop.yml", "services:\n  web:\n    image: example/web:1.4\n    environment:\n      MODE: {{ vault:${STAGE}/mode }}\n")
commit()
settings = Path("swarm-plan.toml")
for before in (b'# Ours\nstacks = [{name = "blog", files = ["blog.yml"]}]\n',
               b'# Ours\r\n[[stacks]]\r\nname = "blog"\r\nfiles = ["blog.yml"]\r\n'):
    settings.write_bytes(before)
    run("add -c shop.yml shop --dry-run").exits(0).says(r"placeholders = .*vault:\.\.\.")
    attempt("add -c absent.yml shop").exits(2).says("absent.yml")
    expect(settings.read_bytes() == before, "the settings have changed")

    run("add -c shop.yml shop").exits(0)
    after = settings.read_bytes()
    expect(b"# Ours" in after and (b"[[stacks]]" in after) == (b"[[stacks]]" in before), f"another layout: {after}")
    expect(after.count(b"\r\n") == (after.count(b"\n") if b"\r" in before else 0), f"other line breaks: {after}")
    run("check").exits(0).says("2 stacks")
    run("add -c shop.yml shop").exits(0)
    expect(settings.read_bytes() == after, "the second run has changed the settings")
