# The password has a second finding, so `--fix` leaves it in the file. The number of offered fixes is the number that it makes.
. "$LIB/lib.sh"
echo 'docker stack deploy -c stack.yml shop' > deploy.sh
put stack.yml <<'END'
services:
  db:
    image: postgres:17
    environment:
      - POSTGRES_PASSWORD="Hq4-zLm82TxB"
END
commit
run check; says 'to fix 1 problem'
run check --fix; says 'fixed nothing; 1 more with'
run check --fix --unsafe-fixes; says 'fixed 1 problem'; lacks 'more with'
