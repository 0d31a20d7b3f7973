# A stack name on the command line applies to both versions, and renames nothing.
. "$LIB/lib.sh"
echo 'services: {web: {image: "example/web:1.4"}}' > stack.yml
echo 'docker stack deploy -c stack.yml shop' > deploy.sh
commit
sed -i 's/1.4/1.5/' stack.yml
run diff --git HEAD -c stack.yml other; says '1 service will restart'; lacks 'no longer in the repository'
