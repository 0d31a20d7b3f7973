# The password starts like the secret that the help proposes. Stars in that name would give its start away.
. "$LIB/lib.sh"
echo 'docker stack deploy -c stack.yml zebra' > deploy.sh
put stack.yml <<'END'
services:
  cache:
    image: redis:7.4
    command: redis-server --requirepass zebra_cache_Jp6sfA27
END
run check; says 'create the secret .zebra_cache_requirepass.'; lacks Jp6sfA27
