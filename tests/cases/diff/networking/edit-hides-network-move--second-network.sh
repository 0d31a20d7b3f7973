# The service joins one network, and an edited declaration moves it off another.
. "$LIB/lib.sh"
put stack.yml <<'END'
services:
  web:
    image: example/web:1.4
    networks: [back]
networks:
  back: {external: true, name: old-back}
  edge: {external: true, name: proxy}
END
commit
sed -i 's/\[back]/[back, edge]/; s/old-back/new-back/' stack.yml
run diff HEAD
says '- networks: old-back'; says '\+ networks: new-back .from the top-level'
once '+ networks: edge'; lacks 'networks: proxy'
