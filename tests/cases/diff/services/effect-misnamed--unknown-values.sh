# A label of a service restarts nothing, whatever its value. An unknown port is shown as it is written.
. "$LIB/lib.sh"
echo 'services: {web: {image: "example/web:1", ports: ["8000:80"], deploy: {labels: {team: a}}}}' > stack.yml
commit
sed -i 's/team: a/team: "${TEAM}"/' stack.yml
run diff HEAD; says 'without a restart.*depends on the value of .TEAM'; lacks 'might restart'
sed -i 's/8000/${PORT}/' stack.yml
run diff HEAD; says '8000.* → \$\{PORT\}'; lacks 'hidden|TargetPort'
