# A config exists only if the same deploy creates it first, in the same swarm.
. "$LIB/lib.sh"
put stack.yml <<'END'
services:
  web: {image: "example/web:1.4", configs: [site]}
configs:
  site: {external: true, name: site_v2}
END
printf 'nodes:\n  m1: {role: manager}\nconfigs: [site_v1]\n' | put nodes.yml
create='docker config create site_v2 site.conf'
deploy='docker stack deploy -c stack.yml shop'
check_with() { printf '%b\n' "$2" | put "$1"; run check; rm "$1"; }

check_with deploy.sh "docker config inspect site_v2 || $create\n$deploy"; exits 0
check_with deploy.sh "docker config create site_\$VERSION site.conf\n$deploy"; exits 0
check_with deploy.sh "docker config create \$NAME site.conf\n$deploy"; exits 0; says 'Not checked.*external configs'
check_with Makefile "deploy: configs\n\t$deploy\nconfigs:\n\t$create"; exits 0
check_with .github/workflows/deploy.yml "jobs:\n  one:\n    steps: [run: $create]\n  two:\n    needs: one\n    steps: [run: $deploy]"; exits 0
check_with site.yml "- hosts: managers\n  tasks:\n    - docker_config: {name: site_v2, data: x}\n    - command: $deploy"; exits 0

check_with deploy.sh "$deploy\n$create"; exits 1
check_with deploy.sh "${create/config/secret}\n$deploy"; exits 1
check_with deploy.sh "docker config create other_\$VERSION site.conf\n$deploy"; exits 1
check_with deploy.sh "DOCKER_CONTEXT=north $create\nDOCKER_CONTEXT=south $deploy"; exits 1
check_with Makefile "configs:\n\t$create\ndeploy:\n\t$deploy"; exits 1
