# A placeholder in the name of a service is printed in capitals, as a part to fill in.
. "$LIB/lib.sh"
echo 'j2 stack.yml.j2 | docker stack deploy -c - shop' > deploy.sh
printf 'services:\n  {{ storage1 }}:\n    image: a/b:1.4\n  "web-{{ site.name }}":\n    image: a/b:1.4\n' > stack.yml.j2
commit
run plan; exits 0; says 'STORAGE1 1'; says 'web-SITE_NAME 1'; lacks __
run check; exits 0
