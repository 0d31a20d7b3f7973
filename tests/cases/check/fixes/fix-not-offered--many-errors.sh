# Other advice does not replace the command for the fixes. A fix in a shared file counts once.
. "$LIB/lib.sh"
printf 'docker stack deploy -c stack.yml %s\n' shop blog > deploy.sh
put stack.yml <<'END'
services:
  web:
    image: example/web:1.4
    tmpfs: [/scratch]
    environment: {DB_PASSWORD: Hq4-zLm82TxB, MAIL_PASSWORD: Vq7mZ2xLp9Rt, API_TOKEN: k8Jw2mQz71pX}
END
commit
run check; says '--unsafe-fixes. to fix 1 problem'
run check -v; says 'check --new'
run check --fix; says '1 more with'
run check --fix --unsafe-fixes; says 'fixed 1 problem'
