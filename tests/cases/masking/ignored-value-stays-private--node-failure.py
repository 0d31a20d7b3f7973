"""A generated host of an ignored env file works like a key. `plan --live` hides it with `--down` and `--maintenance` too."""
from mocks import Engine, commit, put, run

HOST = "k3v9x2m7q8w4z6t1.example.org"
STACK = """
services:
  proxy:
    image: traefik:v3.5
    command: [--providers.swarm.exposedByDefault=false, --providers.swarm.network=shop_default, "--entrypoints.web.address=:80"]
    ports: ["80:80"]
    volumes: ["/var/run/docker.sock:/var/run/docker.sock:ro"]
    deploy: {placement: {constraints: [node.role == manager]}}
  api:
    image: example/api:1.4
    deploy:
      placement: {constraints: [node.hostname == birch]}
      labels:
        traefik.enable: "true"
        traefik.http.routers.api.rule: Host(`${HOOK_HOST}`)
        traefik.http.services.api.loadbalancer.server.port: "80"
"""
put(".gitignore", ".env\n")
put("deploy.sh", "set -a\n. ./.env\nset +a\ndocker stack deploy -c stack.yml shop\n")
put(".env", f"HOOK_HOST={HOST}\n")
put("stack.yml", STACK)
commit()
engine = Engine()
engine.deploy(STACK.replace("${HOOK_HOST}", HOST), running=False)
engine.add_task("shop_proxy", "running", node="alder")
engine.add_task("shop_api", "running", node="birch")
for option in ("--down birch", "--maintenance"):
    for form in ("-v", "--format json", "--format markdown"):
        run(f"plan --live --images=false {option} {form}").exits(0, 1).says("api").hides("k3v9x2m7q8w4z6t1")
run("plan --live --images=false --down birch --format html").says("api").hides("k3v9x2m7q8w4z6t1")
run("plan --live --images=false --down birch --show-secrets").says("k3v9x2m7q8w4z6t1")
