"""Among many users, only the salt outside their records is a secret."""
import hashlib
import json

from mocks import expect, line_of, put, run


def salt(name: str) -> str:
    return hashlib.sha256(name.encode()).hexdigest()[:32]


users = [{"username": f"user{it}", "salt": salt(f"user{it}")} for it in range(300)]
text = json.dumps({"users": users[:150], "salt": salt("application"), "admins": users[150:]}, indent=1)
put("data.json", text)
put("stack.yml", "{services: {web: {image: 'example/web:1.4', configs: [data]}}, configs: {data: {file: data.json}}}")

lines = [line_of(it) for it in run("check --format json stack.yml").exits(1).findings("warning")]
wanted = text[:text.index(salt("application"))].count("\n") + 1
expect(lines == [wanted], f"the findings are on the lines {lines}, and not on {wanted}")
