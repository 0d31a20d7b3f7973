# The row and `plan` have the same words. Without nodes, there is no other figure.
. "$LIB/wiki.sh"
sed -i s/1.28/1.29/ stack.yml
words='down for up to 8s while Traefik switches tasks'
for format in human markdown html; do run diff HEAD --format $format; says "and be $words"; done
run plan wiki --format markdown; says "$words"
rm nodes.yml
run diff HEAD; says 'some requests will fail because Traefik refreshes'; lacks 'down for'
