# Functions for the cases about Git's hooks.
. "$LIB/lib.sh"
export GIT_AUTHOR_NAME=test GIT_AUTHOR_EMAIL=test@example.org GIT_COMMITTER_NAME=test GIT_COMMITTER_EMAIL=test@example.org

# Writes a stack of one service, to which keys can be appended, and a script that deploys it.
shop() {
    printf 'services:\n  web:\n    image: example/web:1.4\n' > stack.yml
    echo 'docker stack deploy -c stack.yml shop' > deploy.sh
}

# Like `shop`, for a database with a volume.
shop_with_database() {
    shop
    put stack.yml <<'END'
volumes: {data: {}, data2: {}, data3: {}}
secrets: {db: {external: true}}
services:
  db:
    image: postgres:15.8
    environment: {POSTGRES_PASSWORD_FILE: /run/secrets/db}
    secrets: [db]
    volumes: ["data:/var/lib/postgresql/data"]
END
}

# Commits `shop`, and puts the program on the PATH, as `init --hook` requires.
shop_with_program() {
    mkdir "$HOME/bin"
    ln -s "$SWARM_PLAN" "$HOME/bin/swarm-plan"
    PATH=$HOME/bin:$PATH
    shop
    commit
}

# Like `run`, for a commit of all changes with the hooks that the repository has.
real_commit() {
    last='git commit' code=0
    git add -A
    out=$(git commit -q -m change 2>&1) || code=$?
}

# Prints the lines that `init --hook` has told the user to add.
offered_lines() { awk '/^$/ { block++; next } block == 1' <<< "$stdout"; }

# try_commit ARGUMENTS: like `run`, for `git commit` with the plain hook.
try_commit() {
    printf '#!/bin/sh\nexec "%s" check --new --changed\n' "$SWARM_PLAN" | put "$HOME/hooks/pre-commit"
    chmod +x "$HOME/hooks/pre-commit"
    last="git commit $*" code=0
    out=$(git -c core.hooksPath="$HOME/hooks" commit -q -m change "$@" 2>&1) || code=$?
}

# try_push FROM TO: runs the hook as pre-commit does for a push.
try_push() {
    local file files=()
    while IFS= read -r file; do files+=("$file"); done < <(git diff --name-only --diff-filter=d "$1...$2")
    PRE_COMMIT=1 PRE_COMMIT_REMOTE_NAME=origin PRE_COMMIT_FROM_REF=$1 PRE_COMMIT_TO_REF=$2 hook ${files[@]+"${files[@]}"}
}

# encrypt PATTERN: lets a filter store these files.
encrypt() {
    git init -q -b main
    git config filter.vault.clean base64
    git config filter.vault.smudge 'base64 -d'
    echo "$1 filter=vault" > .gitattributes
}

# ci_push [ARGUMENTS]: commits everything, and runs what the CI jobs run for that push with `only-new`.
ci_push() {
    commit
    run check --images=false --gate="$(mktemp -d -p "$HOME")" --gate-base="$(git rev-parse HEAD~1)" --gate-only-new=true "$@"
}
