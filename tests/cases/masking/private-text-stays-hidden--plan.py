"""A plan hides a private value in a constraint, and offers no command or comment with its mask."""
from mocks import Engine, commit, inventory, put, run

STACK = 'services: {web: {image: "example/web:1.4", deploy: %s}}\n'
put("deploy.sh", "docker stack deploy -c stack.yml shop\n")
put(".gitignore", ".env\n")
put(".env", "ZONE=frankfurt\n")
put("stack.yml", STACK % '{placement: {constraints: ["node.labels.zone == ${ZONE}"]}}')
inventory(alder="x86_64")
commit()
for form in ("human", "json"):
    run(f"plan --format {form}", ZONE="Xq7Lm2Vw9RtKp4Zc").says("zone").hides("Xq7Lm2Vw9").lacks(r"label-add zone=[*$]")
    run(f"plan --format {form} --env-file .env").says("zone").hides("frankfurt").lacks(r"label-add zone=[*$]")

ROUTER = '{labels: ["traefik.http.routers.%s.priority=%d"]}'
put("stack.yml", STACK % (ROUTER % ("${ZONE}", 1)))
commit()
Engine().deploy(STACK % (ROUTER % ("frankfurt", 2)))
run("plan --live --images=false --env-file .env shop").says("manual change").hides("frankfurt").lacks(r"ignore\[[^]]*[*$]")
