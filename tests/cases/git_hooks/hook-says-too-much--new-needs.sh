# A passing hook is one line, unless the commit makes the deploy need something.
. "$LIB/lib.sh"
put stack.yml <<'END'
services:
  web:
    image: example/web:1.0
    command: serve ${PORT}
    environment: {DB_PASSWORD: Kx9-vTq27Lm4}
    networks: [edge]
networks: {edge: {external: true}}
END
echo 'docker stack deploy -c stack.yml shop' > deploy.sh
commit
sed -i s/1.0/1.1/ stack.yml
hook stack.yml; exits 0; says '^✓ no new problems in shop \(1 existing error: swarm-plan check\) $'

sed -i 's/serve /serve ${REGION} ${LEVEL:-info} /; s/^    networks:/    secrets: [api_key]\n&/' stack.yml
echo 'secrets: {api_key: {external: true}}' >> stack.yml
hook stack.yml; exits 0; says '^The deploy now needs the secret api_key and the variable REGION\. ✓'
lacks 'edge|PORT|LEVEL|Not checked'
