# A key that is off by a whole level, and several lines that have moved together.
. "$LIB/lib.sh"
stack() { printf '%s\n' 'services:' '  web:' '    image: example/web:1.0' '    deploy:' "$@" > stack.yml; run check stack.yml; }

stack '    replicas: 2' '      resources:' '        limits: {memory: 1G}'
exits 1; says 'indentation: the line is 2 spaces too far left --> stack.yml:5:5'; says 'with 6 spaces'
stack '      replicas: 2' '        mode: replicated'
says 'indentation: the line is 2 spaces too far right --> stack.yml:6:9'
stack '      replicas: 2' '       mode: replicated' '       endpoint_mode: vip'
says 'too far right --> stack.yml:6:8'; says 'move the next line with it'; says '1 error in'
run check stack.yml --fix --unsafe-fixes; exits 0
stack '      mode: a: b'
says 'colon and a space'; lacks indentation
