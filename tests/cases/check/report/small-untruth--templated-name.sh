# A placeholder in the name of a service is printed as the file has it, in the table and in the verdict.
. "$LIB/lib.sh"
echo 'j2 stack.yml.j2 | docker stack deploy -c - shop' > deploy.sh
printf 'services:\n  {{ storage1 }}:\n    image: a/b:1.4\n  "web-{{ site.name }}":\n    image: a/b:1.4\n' > stack.yml.j2
commit
run plan; exits 0; says '\{\{ storage1 \}\} 1'; says 'web-\{\{ site.name \}\} 1'; lacks '__|SITE_NAME'
says 'updates interrupt \{\{ storage1 \}\} and web-\{\{ site.name \}\}'
run check; exits 0
