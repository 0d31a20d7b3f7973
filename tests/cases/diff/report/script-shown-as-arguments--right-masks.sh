# The changed lines of a script are masked by their secret words.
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
sed -i 's/^        exec serve/        cli config set token Tobofa1995\n        curl -H "X-Auth: Fubipo1973" x\n        register Tn38dkWq0pLs7Vq7mZr41\n&/' stack.yml
run diff HEAD; says register; lacks 'Tobofa1995|Fubipo1973|Tn38dkWq0pLs7'
