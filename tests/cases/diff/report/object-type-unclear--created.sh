# The type of a new object comes before its name, and agrees with the number of names.
. "$LIB/lib.sh"
printf 'services:\n  web: {image: "example/web:1"}\n' > stack.yml
commit
echo 'listen 80' > site.conf
cat >> stack.yml <<'END'
  api: {image: "example/api:1", networks: [back, front], configs: [site]}
networks: {back: {}, front: {}}
configs: {site: {file: site.conf}}
END
run diff HEAD -v
says 'networks back and front will be created'; says 'config site will be created'
says '\+ api will be created \+ image: example/api:1'
