"""The hook, `diff` and the deploy job all notice a port that moves in a config."""
from mocks import Engine, commit, put, run

STACK = """
services:
  web:
    image: nginx:1.27
    ports: ["80:80"]
    configs: [{source: site, target: /etc/nginx/conf.d/default.conf}]
  api:
    image: example/api:1.4
    environment: {PORT: 3000}
configs:
  site: {file: ./site.conf, name: site_v1}
"""
SITE = "server { listen 80; location / { proxy_pass http://api:3000; } }\n"
put("deploy.sh", "docker stack deploy -c stack.yml shop\n")
put("stack.yml", STACK)
put("site.conf", SITE)
commit()
Engine().deploy(STACK.replace("file: ./site.conf", "external: true"))

put("stack.yml", STACK.replace("_v1", "_v2"))
put("site.conf", SITE.replace("80", "8080"))
for command in ("diff HEAD", "check --new --changed", "diff --live --new --images=false shop"):
    run(command).says("from port 80 to 8080").says("site.conf:1")

put("site.conf", SITE.replace("3000", "4000"))
for command in ("diff HEAD", "check --new --changed"):
    run(command).says("`web` will use port 4000, but `api` still listens on 3000")
