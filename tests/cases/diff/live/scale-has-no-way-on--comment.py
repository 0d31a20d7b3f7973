"""The comment that the job suggests lets it go on with the number in the file. It does not accept a later scaling by hand."""
from mocks import Engine, commit, put, run

STACK = "services:\n  site:\n    image: example/site:1.4\n    deploy:\n%s      replicas: %d\n"
JOB = "diff --live --new --fail-on warning --images=false shop"
put("deploy.sh", "docker stack deploy -c stack.yml shop\n")
put("stack.yml", STACK % ("", 2))
commit()
Engine().deploy(STACK % ("", 5))
run(JOB).exits(1).says(r"above line 5: # swarm-plan: ignore\[scale-overwritten: 5\]")
put("stack.yml", STACK % ("      # swarm-plan: ignore[scale-overwritten: 5] the sale is over\n", 2))
run(JOB).exits(0).says("from 5 to 2")
Engine().deploy(STACK % ("", 8))
run(JOB).exits(1).says("from 8 to 2")
