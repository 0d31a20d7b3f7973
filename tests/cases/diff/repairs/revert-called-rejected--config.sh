# Docker accepts the files of a revert, so the hook must not say that it rejects them as written.
. "$LIB/lib.sh"
put stack.yml <<'END'
services: {web: {image: 'nginx:1.27', configs: [site]}}
configs: {site: {file: site.txt}}
END
echo 'docker stack deploy -c stack.yml shop' > deploy.sh
echo one > site.txt; commit
echo two > site.txt; commit
echo one > site.txt
hook site.txt; says 'this reverts'; lacks 'as it is written'
