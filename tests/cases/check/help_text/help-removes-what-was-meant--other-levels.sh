# An unknown key gets the place where it, or a similar key, is valid. The fix takes its value there.
. "$LIB/lib.sh"
web='services:\n  web:\n    image: example/web:1.4\n'
advises() {
    printf '%b' "$1" > stack.yml
    run check stack.yml --format json; exits 1
    holds 'len(errors) == 1 and "remove" not in errors[0]["help"]'; says "$2"
}
is_fixed() {
    run check stack.yml --fix --unsafe-fixes; exits 0
    [ "$(cat stack.yml)" = "$(printf '%b' "$1")" ] || fail "$(cat stack.yml)"
}

advises "$web    deploy:\n      constraint:\n        - node.role == worker\n" 'deploy\.placement\.constraints'
is_fixed "$web    deploy:\n      placement:\n        constraints:\n          - node.role == worker\n"
advises "$web    replica: 2\n    deploy:\n      mode: replicated\n" 'deploy\.replicas'
is_fixed "$web    deploy:\n      mode: replicated\n      replicas: 2\n"
advises "$web    deploy:\n      enviroment: {TZ: UTC}\n      replicas: 2\n" 'with .environment'
is_fixed "$web    deploy:\n      replicas: 2\n    environment: {TZ: UTC}\n"
advises "$web    deploy: {constraint: [node.role == worker]}\n" 'deploy\.placement\.constraints'
is_fixed "$web    deploy: {placement: {constraints: [node.role == worker]}}\n"

# Only the author knows which of two places is right.
advises "$web    deploy: {resources: {memory: 1G}}\n" 'limits\.memory.*reservations\.memory'
advises "$web    deploy: {constraint: node.role == worker}\n" 'as an item of a list'

advises "$web    init: true\n    LOG_LEVEL: debug\n" 'move .LOG_LEVEL. to .environment'
advises "$web    traefik.enable: 'true'\n" 'to .deploy\.labels'
advises "common: &common\n  init: true\n$web    <<: *common\n" 'x-common'
