# A newer Docker may have added an option, and the report says where the tables end.
. "$LIB/lib.sh"
put stack.yml <<'END'
services:
  app:
    image: registry.example.org/app:1.4.0
    logging: {driver: local, options: {retention: 7d}}
END
run check --engine 29.9.3; exits 1; lacks 'known up to'
run check --engine 99; says 'warning.*retention.*Not checked.*Docker 99 .known up to'; lacks error
echo 'nodes: {m1: {role: manager, engine: 99.1.0}}' > nodes.yml
run check; says 'warning.*retention.*Not checked.*Docker 99.1'; lacks error
