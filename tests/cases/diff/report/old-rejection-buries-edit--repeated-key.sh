# No other file can repair the YAML, so the help does not suggest that.
. "$LIB/lib.sh"
put stack.yml <<'END'
services:
  web:
    image: example/web:1.4
    user: a
    user: b
END
put deploy.sh <<'END'
docker stack deploy -c stack.yml shop
END
commit
sed -i 's/web:1.4/web:1.5/' stack.yml
run diff HEAD; says 'defined twice'
run diff HEAD -v; says 'defined twice'; lacks 'rewritten-by'
