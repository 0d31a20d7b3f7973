# The objects that a misplaced service uses are not unused, and a misplaced key is not the name of a network.
. "$LIB/lib.sh"
only_finding() {
    printf '%b' "$1" > stack.yml
    run check stack.yml --format json; exits 1
    holds 'len(errors + warnings) == 1'; says "$2"
}
web='services:\n  web:\n    image: example/web:1.4\n'
only_finding "$web    api:\n      image: example/api:1.4\n      volumes: [data:/data]\nvolumes:\n  data:\n" 'unindent .api'
only_finding "$web    networks:\n      back:\n      healthcheck:\n        test: /ready\nnetworks:\n  back:\n" 'unindent .healthcheck'
only_finding "$web    volumes: [data:/data]\n    secrets: [key]\nvolumes:\n  data:\n  secrets:\n    key: {external: true}\n" \
    'unindent .secrets'
