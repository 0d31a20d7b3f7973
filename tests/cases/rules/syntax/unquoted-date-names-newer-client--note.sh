# Since 29.8, the client rejects a date without quotes. It still accepts a number.
. "$LIB/lib.sh"
echo 'services: {web: {image: "example/web:1.4", environment: {SINCE: 2026-01-01}}}' > stack.yml
run check stack.yml --docker 29.7; says 'Since version 29.8, the Docker client rejects'
sed -i s/2026-01-01/1.10/ stack.yml
run check stack.yml; says 'Docker changes'; lacks '29\.8'
