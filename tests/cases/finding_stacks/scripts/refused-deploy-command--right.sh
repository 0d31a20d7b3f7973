# Valid options, and options in a variable, are no fault.
. "$LIB/lib.sh"
put stack.yml <<'END'
services:
  web:
    image: example/web:1.4
END
put deploy.sh <<'END'
docker stack deploy $EXTRA -q --prune --detach=false --resolve-image changed -c stack.yml shop "$@"
END
commit
run check --fail-on warning; exits 0; says "stack.yml|shop"
