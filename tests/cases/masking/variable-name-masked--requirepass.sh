# `$$REDIS_PASSWORD` is a reference, not a password, so the name stays readable.
. "$LIB/lib.sh"
echo 'docker stack deploy -c stack.yml shop' > deploy.sh
put stack.yml <<'END'
services:
  cache:
    image: redis:7
    command: sh -c "redis-server --requirepass $$REDIS_PASSWORD"
    environment:
      TZ: UTC
      REDIS_PASSWORD: Vq7-mzT41kRw
END
commit
sed -i '$d' stack.yml
run diff HEAD; says 'still reads .REDIS_PASSWORD'

# Without a variable of that name, the word can be a password that starts with a dollar sign.
git checkout -q stack.yml
sed -i 's/\$REDIS_PASSWORD/$Hq7mzT41kRw/' stack.yml
run diff HEAD; says 'command'; lacks Hq7mzT41kRw
