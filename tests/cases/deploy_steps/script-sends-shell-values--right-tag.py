"""A tag works as a prefix of `diff` alone. It also works if the deploy script sets it after loading an ignored .env with
another one."""
from mocks import commit, put
from release_script import running, shell

STACK = "services:\n  api:\n    image: example/api:${TAG:-latest}\n"
put("deploy.sh", 'TAG="$1" swarm-plan diff --live --images=false --script release.sh -c stack.yml shop && sh release.sh\n')
put(".gitignore", ".env\nrelease.sh\n")
put("stack.yml", STACK)
commit()
running(STACK.replace("${TAG:-latest}", "1.4.0"))
shell("sh deploy.sh 1.5.0").sends(image="example/api:1.5.0").exits(0)

put(".env", "TAG=latest\n")
put("deploy.sh", """
    set -a
    . ./.env
    set +a
    export TAG="$1"
    swarm-plan diff --live --images=false --script release.sh -c stack.yml shop && sh release.sh
""")
commit()
shell("sh deploy.sh 1.6.0").sends(image="example/api:1.6.0").exits(0)
