# Keys under the key that they belong next to are one error, and its fix moves them.
. "$LIB/lib.sh"
is_fixed() {
    printf '%b' "$1" > stack.yml
    run check stack.yml --format json; exits 1
    holds 'len(errors) == 1 and "not next to it" in errors[0]["message"] and "remove" not in errors[0]["help"]'
    run check stack.yml --fix --unsafe-fixes; exits 0
    [ "$(cat stack.yml)" = "$(printf '%b' "$2")" ] || fail "$(cat stack.yml)"
}
web='services:\n  web:\n    image: example/web:1.4\n'
api='  api:\n    image: example/api:1.4\n'

# A service, at the end of the one above it or in its middle.
is_fixed "$web    api:\n      image: example/api:1.4\n" "$web$api"
is_fixed "$web    api:\n      image: example/api:1.4\n    init: true" "$web    init: true\n$api"

# Several keys of a service, of which one is valid in both places.
is_fixed "$web    deploy:\n      replicas: 2\n      init: true\n      labels: [a=b]\n      user: app\n" \
    "$web    deploy:\n      replicas: 2\n    init: true\n    labels: [a=b]\n    user: app\n"
is_fixed 'services:\r\n  web:\r\n    deploy:\r\n      replicas: 2\r\n      image: a/b:1.4\r\n' \
    'services:\r\n  web:\r\n    deploy:\r\n      replicas: 2\r\n    image: a/b:1.4\r\n'
is_fixed "$web    environment:\n      TZ: UTC\n      ports:\n      - 80:8000\n      user: app\n" \
    "$web    environment:\n      TZ: UTC\n    ports:\n    - 80:8000\n    user: app\n"

# A section, and an object of a section. The references to them are not errors of their own.
uses="$web    networks: [back]\n    volumes: [data:/data, logs:/logs]\n"
is_fixed "${uses}networks:\n  back:\n  volumes:\n    data:\n    logs:\n" "${uses}networks:\n  back:\nvolumes:\n  data:\n  logs:\n"
is_fixed "${uses}networks:\n  back:\nvolumes:\n  data:\n    logs:\n" "${uses}networks:\n  back:\nvolumes:\n  data:\n  logs:\n"
