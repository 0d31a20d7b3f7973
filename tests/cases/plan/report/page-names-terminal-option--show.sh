# A page has every section, so its verdict doesn't suggest `--show`.
. "$LIB/lib.sh"
printf 'nodes:\n  m1: {role: manager}\n  w1: {}\n' > nodes.yml
echo 'services: {web: {image: "example/web:1.4", ports: ["80:80"]}}' > stack.yml
run plan -c stack.yml -s shop; says 'updates interrupt web \(--show updates\)'
run plan -c stack.yml -s shop --format html; says 'updates interrupt web'; lacks '--show'
