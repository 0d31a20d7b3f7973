# Locked files exist in earlier commits too. Only the machine that deploys has to unlock them.
. "$LIB/lib.sh"
echo 'docker stack deploy -c stack.yml shop' > deploy.sh
put stack.yml <<'END'
services:
  web:
    image: example/web:1.4
    env_file: web.key
    secrets: [mail]
secrets:
  mail: {file: ./mail.key}
END
echo '*.key filter=git-crypt diff=git-crypt' > .gitattributes
printf '\0GITCRYPT\0abcdefghijklmnop' | tee web.key > mail.key
commit
sed -i s/web:1.4/web:1.5/ stack.yml; commit 'Release 1.5'
run diff --last 1; says '1 service will restart'; lacks 'exist|older error'
run check --strict; says 'is locked by git-crypt'; says 'git-crypt unlock'; lacks 'does not exist'
