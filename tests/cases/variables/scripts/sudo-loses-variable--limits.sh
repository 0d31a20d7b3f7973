# `--preserve-env` needs permission in sudoers, and sudo-rs ignores `-E`.
. "$LIB/lib.sh"
printf 'services:\n  web:\n    image: example/web:${TAG:-1.4}\n' > stack.yml
deploy_with() { printf 'export TAG=1.5\n%s docker stack deploy -c stack.yml shop\n' "$1" > deploy.sh; }
deploy_with sudo; run check; says SETENV
deploy_with 'sudo -E'; run check --show info --fail-on warning; exits 0; says 'replace .-E. with .--preserve-env=TAG.'
