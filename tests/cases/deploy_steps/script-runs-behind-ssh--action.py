"""The workflow logs in to the manager and runs deploy.sh there, whose deploy line is now `diff --script`. That command runs on
the manager, so it writes the script."""
from mocks import Engine, commit, put
from release_script import shell

put("stack.yml", "services:\n  web:\n    image: example/web:1.4\n")
put("deploy.sh", """
    #!/bin/sh
    set -e
    swarm-plan diff --live --images=false --script release.sh -c stack.yml shop
    sh release.sh
""")
put(".github/workflows/deploy.yml", """
    on: push
    jobs:
      deploy:
        runs-on: ubuntu-latest
        steps:
          - uses: appleboy/ssh-action@v1
            with:
              host: ${{ secrets.HOST }}
              script: |
                cd /srv/shop
                git pull
                ./deploy.sh
""")
commit()
Engine()
shell("sh deploy.sh").exits(0).deploys_in_order("web")
