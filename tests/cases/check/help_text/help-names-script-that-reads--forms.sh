# The help for a committed password ends with removing it from `.env`. A script that still reads it would then stop the deploy,
# so the help names that line first.
. "$LIB/lib.sh"
put stack.yml <<'END'
services:
  api:
    image: example/api:1.4
    environment:
      REPORT_PASSWORD: ${REPORT_PASSWORD}
END
printf 'REGION=north\nREPORT_PASSWORD=wT7rk2Lq9ZpX4mVcH8sB\n' > .env
# with LINE: checks a deploy script that has this as its third line.
with() {
    printf '#!/bin/bash\nset -a; . ./.env; set +a\n%s\ndocker stack deploy -c stack.yml shop\n' "$1" > deploy.sh
    commit; run check; says 'secret-in-env-file'
}

with ': "${REPORT_PASSWORD:?is missing}"'; says 'change `deploy.sh:3`, which still reads `REPORT_PASSWORD`.*remove `REPORT_PASSWORD` from this file'
with 'for name in REGION REPORT_PASSWORD; do [ -n "${!name}" ] || exit 1; done'; says 'deploy.sh:3'
with 'true # needs $REPORT_PASSWORD'; lacks 'still read'
with 'echo "$REPORT_PASSWORD_FILE"; export REPORT_PASSWORD'; lacks 'still read'
printf '#!/bin/sh\n[ -n "$REPORT_PASSWORD" ] || exit 1\n' | put scripts/require.sh
with '. scripts/require.sh'; says 'scripts/require.sh:2'

# A database has a help of its own, and several passwords share one block.
cat >> stack.yml <<'END'
      MAIL_PASSWORD: ${MAIL_PASSWORD}
  db:
    image: postgres:17.4
    environment:
      POSTGRES_PASSWORD: ${DB_PASSWORD}
END
printf 'MAIL_PASSWORD=Hq4vN8xTz2LkR7pW\nDB_PASSWORD=Zp3mK9vQx7TnB2wL\n' >> .env
with ': "${DB_PASSWORD:?}"'; says 'deploy.sh:3`, which still reads `DB_PASSWORD'
with ': "${MAIL_PASSWORD:?}"'; says 'deploy.sh:3`, which still reads `MAIL_PASSWORD'
