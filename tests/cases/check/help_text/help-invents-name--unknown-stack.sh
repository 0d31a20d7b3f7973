# Without the name of the stack, a help describes a full name instead of making one up.
. "$LIB/lib.sh"
put stack.yml <<'END'
services:
  web:
    image: example/web:1.4
    networks: [public, back]
    deploy:
      labels:
        traefik.swarm.network: public
networks: {public: {}, back: {}}
END
run check --show all; says 'use the stack name followed by ._public'; lacks 'STACK_'
run check -c stack.yml shop --show all; says 'use .shop_public'
