# A finding names an env file only if the value really comes from it.
. "$LIB/lib.sh"
put stack.yml <<'END'
services:
  web:
    image: example/web:1.4
    deploy:
      replicas: ${COPIES}
END
printf 'COPIES=2\r\n\r\nCOPIES=two\r\n' > named.env
run check stack.yml --env-file named.env; exits 1; says 'named\.env:3'
COPIES=three run check stack.yml --env-file named.env; exits 1; lacks 'is set at'

echo COPIES=2 > live.env
echo 'set -a; . ./live.env; COPIES=four; docker stack deploy -c stack.yml shop' > deploy.sh
commit
run check; exits 1; lacks 'is set at'

rm deploy.sh
echo COPIES=five > live.env
printf 'include live.env\nexport\ndeploy:\n\tdocker stack deploy -c stack.yml shop\n' > Makefile
commit
run check; exits 1; says 'is set at live\.env:1'
