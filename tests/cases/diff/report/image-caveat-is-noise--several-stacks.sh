# One sentence covers all stacks, and names only the variables that can hold a tag.
. "$LIB/lib.sh"
put stack.yml <<'END'
services:
  web:
    image: example/web:1.4
  api:
    image: ${HUB}:${PORT}/${PREFIX}api:${TAG}
  feed:
    image: ${FEED}:2
END
put deploy.sh <<'END'
docker stack deploy -c stack.yml shop
docker stack deploy -c blog.yml blog
END
put blog.yml <<'END'
services:
  web:
    image: example/web:1.4
  mail:
    image: ${HUB}/${MAIL}
END
commit
run diff HEAD; says 'no changes, unless MAIL or TAG has changed|no changes, unless TAG or MAIL has changed'
sed -i 's/web:1.4/web:1.5/' stack.yml blog.yml
run diff HEAD; says '2 services will restart'; lacks 'has changed'
run diff HEAD -v; once 'has changed,'; says 'If (TAG or MAIL|MAIL or TAG) has changed'
