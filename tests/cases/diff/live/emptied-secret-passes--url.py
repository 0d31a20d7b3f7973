"""The name of a variable doesn't say that it is a secret, but its running value has a password. Any other may be emptied."""
from mocks import Engine, commit, put, run

STACK = "services:\n  web:\n    image: example/web:1.0\n    environment: {DATABASE_URL: '%s', BANNER: '%s'}\n"
URL = "postgres://shop:Yt5kQp93WxNf@db.example.org/shop"
JOB = "diff --live --new --fail-on warning --images=false shop"
put("deploy.sh", "docker stack deploy -c stack.yml shop\n")
put("stack.yml", STACK % ("${DATABASE_URL}", "${BANNER}"))
commit()
Engine().deploy(STACK % (URL, "sale"))
run(JOB, DATABASE_URL="", BANNER="sale").exits(1).says("DATABASE_URL.{0,40}empty").hides("Yt5kQp93WxNf")
run(JOB, DATABASE_URL=URL, BANNER="").exits(0)
