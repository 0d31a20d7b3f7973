# A syntax error hides an old finding. That is no repair.
. "$LIB/lib.sh"
printf 'services:\n  web:\n    image: portainer/portainer:1.24.2\n' > stack.yml
echo 'docker stack deploy -c stack.yml shop' > deploy.sh
commit
printf 'services:\n  web:\n    image: "portainer/portainer:1.24.2\n' > stack.yml
hook stack.yml; exits 1; lacks 'change fixes'
printf 'services:\n  web:\n    image: example/web:1.0\n' > stack.yml
hook stack.yml; exits 0; says 'fixes 1 problem'
