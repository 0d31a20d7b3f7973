# `.ignore` hides the same script in both versions, so a clean checkout has no change.
. "$LIB/lib.sh"
put stack.yml <<'END'
services:
  web:
    image: example/web:1.4
END
echo 'docker stack deploy -c stack.yml shop' > deploy.sh
put blog.yml <<'END'
services:
  web:
    image: example/web:1.4
END
echo 'docker stack deploy -c blog.yml blog' | put ops/blog.sh
echo ops/ > .ignore
commit
run diff main --fail-on warning; lacks deploy-input-missing; exits 0
says 'no changes'
