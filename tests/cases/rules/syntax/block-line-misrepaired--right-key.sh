# A line after a block that is plainly a key is still repaired as one.
. "$LIB/lib.sh"
echo 'docker stack deploy -c stack.yml shop' > deploy.sh
try() {
    printf 'services:\n  api:\n    image: example/api:1.4\n    command: >\n      serve\n%b\n    hostname: api\n' "$1" > stack.yml
    run check; exits 1; lacks 'block of text'
    run check --fix --unsafe-fixes
    grep -qxF -- "$2" stack.yml || fail "'$1' was not repaired: $(cat stack.yml)"
}
try '    stop_grace_period 20s' '    stop_grace_period: 20s'
try '    stop_grace_period:20s' '    stop_grace_period: 20s'
try '    deploy\n      replicas: 2' '    deploy:'
try '     stop_grace_period: 20s' '    stop_grace_period: 20s'
