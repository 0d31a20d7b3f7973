# The stand-in for %PASSWORD% is a part of the variable that a help proposes.
. "$LIB/lib.sh"
put deploy.sh <<'END'
sed -i "s/%PASSWORD%/$1/" stack.yml
docker stack deploy -c stack.yml shop
END
printf 'services:\n  web:\n    image: example/web:1.4\n    environment:\n      WORD: x%%PASSWORD%%\n' > stack.yml; commit
printf '  db:\n    image: postgres:17\n' >> stack.yml
run diff HEAD; says 'POSTGRES_PASSWORD_FILE'; lacks 'POSTGRES%'
