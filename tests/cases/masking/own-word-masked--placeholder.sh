# Stars in our own sentence would give the value away.
. "$LIB/lib.sh"
printf 'services:\n  web:\n    image: example/web:1.4\n    environment: {DB_PASSWORD: placeholder}\n' > stack.yml
run check stack.yml --show all; says 'contains a placeholder for a secret'; lacks 'DB_PASSWORD: placeholder'
