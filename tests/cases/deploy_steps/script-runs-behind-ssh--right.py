"""The deploy copies the file to a server and runs Docker there, with that server's env file. Steps on this machine cannot
repeat that, so there is no script, even if the shell has the variable."""
from mocks import Engine, commit, put
from release_script import refuses

put("stack.yml", "services:\n  web:\n    image: example/web:1.4\n    environment: {LEVEL: '${LEVEL:-debug}'}\n")
put("deploy.sh", """
    #!/bin/sh
    scp stack.yml "$SERVER:/srv/shop/stack.yml"
    ssh "$SERVER" "cd /srv/shop && set -a && . ./live.env && docker stack deploy -c stack.yml shop"
""")
commit()
Engine()
refuses()
refuses(LEVEL="warn")
