# A shell needs quotes around the value. The fix adds them unless another reader of the file would keep them.
. "$LIB/lib.sh"
# fix_with COMMAND KEY: `jobs` is deployed after the command, and its service has the key.
fix_with() {
    printf 'set -a\n. ./app.env\ndocker stack deploy -c api.yml api\n' > deploy-api.sh
    printf '%s\ndocker stack deploy -c jobs.yml jobs\n' "$1" > deploy-jobs.sh
    printf 'QUERY=a=1&b=2\nLEVEL=3\n' > app.env
    printf 'services:\n  app:\n    image: example/app:3.0\n    %s\n' "$uses" > api.yml
    printf 'services:\n  app:\n    image: example/app:3.0\n    %s\n' "$2" > jobs.yml
    commit
    run check --fix --unsafe-fixes
}
uses="environment: {QUERY: '\${QUERY:-none}'}"
fix_with '' 'env_file: app.env'; says 'fixed nothing.*the stack .jobs. also reads'
run check; says env-line-misread; lacks '--fix'
fix_with "export \$(cat app.env)" "$uses"; says 'fixed nothing.*the stack .jobs. also reads'
fix_with "export \$(xargs < app.env)" "$uses"; says 'fixed 1 problem'
fix_with "export \$(cat app.env)" "environment: {LEVEL: '\${LEVEL}'}"; says 'fixed 1 problem'
