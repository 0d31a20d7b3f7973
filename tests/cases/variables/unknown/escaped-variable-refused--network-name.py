"""Docker gets `$${ZONE}` as a literal `${ZONE}`. An unknown value elsewhere does not make that name valid."""
from mocks import commit, put, run

stack = """services:
  web: {image: "nginx:${TAG}", networks: [back]}
networks:
  back: {name: "NAME"}
"""
put("deploy.sh", 'export TAG="$1" ZONE="$2"\ndocker stack deploy -c stack.yml shop\n')
put("stack.yml", stack.replace("NAME", "back"))
commit()

for command in ["check", "diff HEAD"]:
    put("stack.yml", stack.replace("NAME", "back-${ZONE}"))
    run(command).exits(0).verdict("✓!?")
    put("stack.yml", stack.replace("NAME", "back-$${ZONE}"))
    run(command).exits(1).says("error: .*name")
