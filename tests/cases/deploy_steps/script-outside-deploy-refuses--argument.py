"""The deploy loads an ignored .env, and then sets TAG to its argument. Only the shell can give a value that the deploy
computes, so the TAG of that file is never sent."""
from mocks import commit, put, run
from release_script import LIVE, refuses, release, running

STACK = "services:\n  api:\n    image: example/app:${TAG}\n    environment: {MODE: slow}\n"
put(".gitignore", ".env\nrelease.sh\n")
put(".env", "TAG=latest\n")
put("deploy.sh", 'set -a\n. ./.env\nset +a\nexport TAG="$1"\ndocker stack deploy -c stack.yml shop\n')
put("stack.yml", STACK.replace("slow", "fast"))
commit()
running(STACK.replace("${TAG}", "1.5"))
refuses("TAG", "deploy.sh")
refuses("TAG", options="--env-file .env -c stack.yml shop")
run(f"{LIVE} --script release.sh shop", TAG="1.6").exits(0)
release(TAG="1.6").sends(image="example/app:1.6").exits(0)
