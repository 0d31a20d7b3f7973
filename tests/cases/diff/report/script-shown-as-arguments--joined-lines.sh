# Two lines of a script become one, so a command no longer runs. The report shows them.
. "$LIB/lib.sh"
echo 'docker stack deploy -c stack.yml shop' > deploy.sh
put stack.yml <<'END'
services:
  job:
    image: example/tools:3.1
    command:
      - sh
      - -c
      - |
        echo the cache is cleared at every start
        rm -rf /var/cache/app
        exec serve
END
commit
sed -i '/echo the cache/{N;s/\n */ /}' stack.yml
run diff HEAD; lacks 'only whitespace'; says 'rm -rf'
