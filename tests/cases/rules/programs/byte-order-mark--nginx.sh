# nginx takes the mark for a part of its first directive.
. "$LIB/lib.sh"
printf '\xef\xbb\xbfserver { listen 80; }\n' | put site.conf
put stack.yml <<'END'
services:
  front:
    image: nginx:1.28
    configs: [{source: site, target: /etc/nginx/conf.d/default.conf}]
configs:
  site: {file: ./site.conf}
END
run check --format json stack.yml
says 'byte order mark'
