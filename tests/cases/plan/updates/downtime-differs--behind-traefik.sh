# The row and `plan` agree on whether a service is down, and for how long. Without nodes, there is no figure.
. "$LIB/wiki.sh"
sed -i s/1.28/1.29/ stack.yml
cause='some requests will fail because Traefik refreshes'
for format in human markdown html; do run diff HEAD --format $format; says "$cause"; lacks 'be down for up to'; done
run plan wiki --format markdown; says 'requests can fail for up to 26s'
run plan wiki --show updates; says 'while Traefik switches tasks'
mv nodes.yml "$HOME"
run diff HEAD; says "$cause"; lacks 'down for'
mv "$HOME/nodes.yml" .

sed -i 's/replicas: 2/replicas: 1/' stack.yml
commit
sed -i s/1.29/1.30/ stack.yml
words='down for up to 23s while Traefik switches tasks'
for format in human markdown html; do run diff HEAD --format $format; says "and be $words"; done
run plan wiki --format markdown; says "${words% while*}"
