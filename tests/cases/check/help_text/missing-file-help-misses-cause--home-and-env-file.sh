# Docker doesn't expand `~` in these paths, and env files start from the same directory as configs.
. "$LIB/lib.sh"
echo 'docker stack deploy -c ops/swarm/stack.yml shop' > deploy.sh
echo LEVEL=info > web.env
put ops/swarm/stack.yml <<'END'
services:
  web: {image: "example/web:1.0", configs: [site], env_file: web.env}
configs:
  site: {file: ~/site.conf}
END
commit
run check; exits 1; says 'HOME.*does not expand'; says '\.\./\.\./web\.env'
