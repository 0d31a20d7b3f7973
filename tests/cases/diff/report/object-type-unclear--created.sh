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
run diff HEAD
says 'create networks shop_back, shop_front'; says 'create config shop_site'
says 'create service shop_api 1 task, image example/api:1'
