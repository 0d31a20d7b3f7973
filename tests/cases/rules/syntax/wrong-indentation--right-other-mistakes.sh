# A shift that only hides an error is not suggested, and a second mistake keeps its own error.
. "$LIB/lib.sh"
web='services:\n  web:\n    image: example/web:1.4\n'
errors_of() { printf '%b' "$1" > stack.yml; run check stack.yml --format json; exits 1; }

errors_of "$web    environment:\n      TZ: UTC\n    flavor: mild\n"
says 'unknown key .flavor'; lacks indent
errors_of "$web    environment:\n    user: app\n"
says 'wrong-type'; lacks 'indent .user'
errors_of "${web}networks:\n  back:\nvolumes:\n"
says 'wrong-type'; lacks indent
errors_of "${web}networks:\n  back:\n    labels:\n"
says 'wrong-type'; lacks indent
errors_of "$web    networks:\n      back:\n"
says 'network .back. is not declared'; lacks indent

errors_of "$web  healthcheck:\n    test: /ready\n    interval: 5s\n  api:\n    image: example/api:1.4\n    enviroment: {}\n"
holds 'len(errors) == 2'; says 'indent .healthcheck. under .web'; says 'did you mean .environment'

# The children of a key keep their place if only its own line has moved.
errors_of "$web    api:\n    image: example/api:1.4\n"
holds 'len(errors) == 1'; says 'indent the line with 2 spaces'
run check stack.yml --fix --unsafe-fixes; exits 0

# An undeclared network with an invalid name is one error.
errors_of "$web    networks: [back end]\n"
holds '[it["rule"] for it in errors] == ["undefined-network"]'
