# Stacks that get different values keep their own edits.
. "$LIB/lib.sh"
put stack.yml <<'END'
services:
  web:
    image: example/web:1.4
    environment: ["ZONE=${ZONE}"]
END
put deploy.sh <<'END'
ZONE=a docker stack deploy -c stack.yml north
ZONE=b docker stack deploy -c stack.yml south
END
commit
sed -i 's/=a/=east/; s/=b/=west/' deploy.sh
run diff HEAD; says 'a → east'; says 'b → west'
