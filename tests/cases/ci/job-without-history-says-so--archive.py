"""A job without `.git` can be that of an old commit, so it takes nothing for a revert, and gives no `✓`.

A new release needs no history. Outside CI, files count as newer than the swarm.
"""
from mocks import put, run
from past import JOB, SITE, WITH_STATUS, deploy_in_turn

deploy_in_turn(SITE.replace("${TAG}", "1.4"), WITH_STATUS.replace("${TAG}", "1.5"))
put("deploy.sh", "docker stack deploy -c stack.yml shop\n")
put("stack.yml", SITE)
run(JOB, TAG="1.4", CI="true").exits(1).says("route-removed").says("no Git history").lacks("undoes")
run(JOB, TAG="1.4").exits(0).verdict("✓").says("undoes the last one")

put("stack.yml", WITH_STATUS)
run(JOB, TAG="1.4", CI="true").exits(0).verdict("?").says("no Git history")
run(JOB, TAG="1.6", CI="true").exits(0).verdict("✓")
