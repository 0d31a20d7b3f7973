# A Docker client can only forward the credentials that are stored on its own machine.
. "$LIB/lib.sh"
echo 'services: {web: {image: "registry.example.com/web:1.4"}}' > stack.yml
printf 'nodes:\n  m1: {role: manager}\n  w1: {role: worker}\n' > nodes.yml
check_with() {
    put .gitlab-ci.yml <<END
deploy:
  script:
    - $1 docker login -u ci -p \$CI_JOB_TOKEN registry.example.com
    - $2 docker stack deploy --with-registry-auth -c stack.yml shop
END
    run check --show info; exits 0
}
check_with '' 'ssh ops@m1.example.com'; lacks registry-login-expires
check_with 'ssh build.example.com' 'ssh m1.example.com'; lacks registry-login-expires
check_with 'ssh ops@m1.example.com' 'ssh ops@m1.example.com'; says registry-login-expires
check_with '' DOCKER_HOST=ssh://m1.example.com; says registry-login-expires
