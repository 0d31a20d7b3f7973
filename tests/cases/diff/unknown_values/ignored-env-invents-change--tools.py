"""Compose, Task and just load a `.env` that Git ignores. `--live` reads it, and shows none of its values."""
import os

from mocks import Engine, commit, put, run

Engine().deploy("services: {api: {image: 'example/api:1.2', environment: {ZONE: quarry-north}}}")
put("compose.yaml", "services: {api: {image: 'example/api:1.2', environment: {ZONE: '${ZONE}'}}}")
put(".gitignore", ".env\n")
deploy = "docker stack deploy --resolve-image never -c {} shop".format
for name, text in {
    "deploy.sh": f"docker compose config | sed '/^name:/d' | {deploy('-')}\n",
    "Taskfile.yml": f"version: '3'\ndotenv: [.env]\ntasks:\n  deploy:\n    cmds:\n      - {deploy('compose.yaml')}\n",
    "justfile": f"set dotenv-load\n\ndeploy:\n    {deploy('compose.yaml')}\n",
}.items():
    put(name, text)
    commit()
    put(".env", "ZONE=quarry-north\n")
    result = run("diff --live shop --format json")
    result.expect(result.outcomes.get("shop_api", "none") == "none", f"predicts a change with {name}")
    put(".env", "ZONE=quarry-south\n")
    result = run("diff --live shop --format json").hides("quarry-south")
    result.expect(result.outcomes.get("shop_api") == "restart", f"misses a change with {name}")
    os.remove(name)
