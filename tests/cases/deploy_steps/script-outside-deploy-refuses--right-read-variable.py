"""A deploy that only reads a variable, or sets it under a condition, does not export it, so its absence is no reason to refuse."""
from mocks import Engine, commit, put
from release_script import LIVE, shell

put("stack.yml", "services: {api: {image: 'example/api:1.4', environment: {DEBUG: '${DEBUG:-0}'}}}\n")
put("deploy.sh", f"""
    echo "debug: $DEBUG"
    set -a; . ./.env
    swarm-plan {LIVE} --script release.sh -c stack.yml shop && sh release.sh
""")
put(".gitignore", ".env\n")
put(".env", 'if [ -n "$VERBOSE" ]; then\n  DEBUG=1\nfi\n')
commit()
Engine()
done = shell("sh deploy.sh")
done.exits(0).expect(done.deploys, "deploys nothing")
