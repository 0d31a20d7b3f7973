"""An ignored file for `--env-file` is private even in a path or an image. Only `config` shows it, because that is what it is for."""
from mocks import commit, in_terminal, put, run

put("deploy.sh", "docker stack deploy -c stack.yml shop\n")
put(".gitignore", "private.env\n")
put("private.env", "TAG=walnut\nMODE=plumtree\nSHARE=/srv/teasel\n")
put("stack.yml", """
services:
  web:
    image: example/web:${TAG}
    volumes: ["${SHARE}:/share"]
""")
commit()
in_terminal("config --env-file private.env").exits(0).says("walnut").says("/srv/teasel")
in_terminal("specs --env-file private.env").exits(0).says("example/web").hides("walnut", "teasel").lacks(r"\*{4}")
run("plan --env-file private.env --format json").says("example/web").hides("walnut", "teasel").lacks(r"\*{4}")

put("stack.yml", 'services: {web: {image: "example/web:1.4", deploy: {mode: "${MODE}"}}}\n')
run("check --env-file private.env").exits(1).says("MODE").hides("plumtree")
