# Swarm fills this placeholder itself, also in a file that is a template.
. "$LIB/lib.sh"
echo "services: {a: {image: 'example/a:{{ tag }}', hostname: 'n{{slice .Node.Hostname 8 9}}'}}" > stack.yml.j2
run config -c stack.yml.j2; says 'slice .Node.Hostname 8 9'; lacks 'slice__'
