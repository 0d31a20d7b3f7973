# Keys next to the key that they belong under are one error, and its fix indents them.
. "$LIB/lib.sh"
is_fixed() {
    printf '%b' "$1" > stack.yml
    run check stack.yml; exits 1; says '1 error'; says 'help: indent'
    run check stack.yml --fix --unsafe-fixes; exits 0
    [ "$(cat stack.yml)" = "$(printf '%b' "$2")" ] || fail "$(cat stack.yml)"
}
web='services:\n  web:\n    image: example/web:1.4\n'
is_fixed 'services:\nweb:\n  image: example/web:1.4\n' "$web"
is_fixed 'services:\r\nweb:\r\n    image: a/b:1.4\r\n' 'services:\r\n    web:\r\n        image: a/b:1.4\r\n'
is_fixed 'services:\n  web:\n  image: example/web:1.4\n  command:\n  - serve\n' "$web    command:\n    - serve\n"
is_fixed "${web}api:\n  image: a/b:1.4\n\n# End\n" "$web  api:\n    image: a/b:1.4\n\n# End\n"
is_fixed "$web    volumes: [data:/data]\nvolumes:\ndata:\n" "$web    volumes: [data:/data]\nvolumes:\n  data:\n"
is_fixed "$web  command:\n  - serve\n    init: true\n" "$web    command:\n    - serve\n    init: true\n"
is_fixed "$web    deploy:\n    replicas: 2\n    init: true\n" "$web    deploy:\n      replicas: 2\n    init: true\n"
is_fixed "$web    environment:\n    COLOR: red\n    SIZE: big\n" "$web    environment:\n      COLOR: red\n      SIZE: big\n"
