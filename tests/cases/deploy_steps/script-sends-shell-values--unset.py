"""A step cannot send a variable without a value, so there is no script that would end halfway. An empty value is one."""
from mocks import Engine, commit, put, run
from release_script import LIVE, refuses, release

put("stack.yml", 'services:\n  api:\n    image: example/api:1.4\n    environment: {NOTE: "a${NOTE}"}\n')
put("deploy.sh", "docker stack deploy -c stack.yml shop\n")
commit()
Engine()
refuses("NOTE")
run(f"{LIVE} --script release.sh shop", NOTE="").exits(0)
release(NOTE="").sends(NOTE="a").exits(0)
