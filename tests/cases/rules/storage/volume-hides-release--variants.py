"""A volume is reported only if it covers the file that the last stage copies and runs, and nothing fills it again."""
from mocks import put
from variants import findings_of

STACK = """
services:
  api:
    image: registry.example.org/api:1.4
    build: .
    volumes: ["state:/srv/api"]
volumes:
  state: {}
"""
START = "FROM node:24\nWORKDIR /srv\nWORKDIR api\nCOPY --chown=node . .\n"
NODE = 'CMD ["node", "dist/main.js"]\n'


def is_reported(dockerfile: str, *replacements: str) -> bool:
    put("Dockerfile", dockerfile)
    return bool(findings_of("volume-hides-release", STACK, *replacements))


for command in (NODE, "CMD node dist/main.js\n", 'CMD ["npm", "start"]\n', 'ENTRYPOINT ["tini", "--", "./server"]\n'):
    assert is_reported(START + command), command
assert is_reported(START + NODE, "state:/srv/api", "state:/srv")
assert is_reported(START, "    build", "    command: node worker.js\n    build")

assert not is_reported(START + NODE, "state:/srv/api", "state:/srv/api/uploads")
for command in ("node bin/www --config data/settings.js", "node --config data/settings.js bin/www"):
    assert not is_reported(f"{START}CMD {command}\n", "state:/srv/api", "state:/srv/api/data"), command
assert is_reported(START + "CMD java -Xmx1g -jar api.jar serve\n")
assert not is_reported(START + NODE, "state:/srv/api", "/opt/api:/srv/api")
assert not is_reported(START + NODE, "state: {}", "state: {external: true}")
assert not is_reported(START + NODE, "state: {}", "state: {name: 'api-${TAG:-1}'}")
assert not is_reported(START + NODE, "\nvolumes:", "\n  copy:\n    image: example/api:1.4\n    volumes: ['state:/out']\nvolumes:")
assert not is_reported(START + 'CMD ["gunicorn", "shop.wsgi"]\n'), "the command names no file"
assert not is_reported(START + "FROM node:24\nWORKDIR /srv/api\n" + NODE), "only an earlier stage copies it"

with_entrypoint = START + 'COPY start.sh /usr/local/bin/\nENTRYPOINT ["start.sh"]\n' + NODE
assert not is_reported(with_entrypoint), "the script is not in the repository"
put("start.sh", '#!/bin/sh\n# No cp here.\nexec "$@"\n')
assert is_reported(with_entrypoint)
put("start.sh", '#!/bin/sh\nrsync -a /release/ /srv/api/\nexec "$@"\n')
assert not is_reported(with_entrypoint)

SHARING = "\n  other:\n    image: {}\n    volumes: ['state:/srv/api']\nvolumes:"
assert not is_reported(START + NODE, "\nvolumes:", SHARING.format("registry.k8s.io/git-sync/git-sync:v4.4.0"))
assert is_reported(START + NODE, "\nvolumes:", SHARING.format("nginx:1.28"))
