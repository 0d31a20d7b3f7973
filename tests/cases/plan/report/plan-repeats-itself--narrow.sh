# At 80 columns, a plan has one table of services, and one chart with one scale.
. "$LIB/lib.sh"
put stack.yml <<'END'
services:
  web: {image: "example/web:1.2", deploy: {replicas: 4}}
  api: {image: "example/api:1.2", deploy: {replicas: 2}}
  store: {image: "example/store:1.2", deploy: {placement: {constraints: [node.hostname == worker-1]}}}
END
echo '{managers: [manager-1, manager-2, manager-3], workers: [worker-1]}' > nodes.yml
export COLUMNS=80
run plan --show updates; once SERVICE; once ' 0s '; once '× down'; says 'shop_web 1st .* 4th ░'
run plan --color always; says $'\e''\[2m \(takes 35s'
