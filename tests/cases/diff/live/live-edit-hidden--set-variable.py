"""The deploy job has the value of the variable, so the report shows it. A new tag needs no digests."""
from mocks import Engine, commit, put, run

put("deploy.sh", "docker stack deploy -c stack.yml shop\n")
put("stack.yml", "services:\n  till: {image: 'example/till:${TAG}'}\n  web: {image: 'example/web:${TAG}'}\n")
put("release.env", "TAG=1.7\n")
commit()
Engine().deploy("services:\n  till: {image: 'example/till:1.0@sha256:" + 64 * "a" + "'}\n")
run("diff --live --images=false --env-file release.env shop").says("till:1.0 → 1.7").says("web:1.7").lacks("sha256")
