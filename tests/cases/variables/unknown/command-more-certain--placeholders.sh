# A tool outside the repository may replace these texts, so no command fails for them.
. "$LIB/lib.sh"
put apps/web/stack.yml <<'END'
services:
  web: {image: "example/web:1.4", secrets: [key], configs: [site], environment: {DOMAIN: "{{ domain }}"}}
  api:
    image: REGISTRY/API:1.4
    deploy: {replicas: __COUNT__}
configs:
  site: {file: __ROOT__/site.conf}
secrets:
  key: {file: "~~/secrets/key.txt"}
END
commit
for command in check plan ports 'diff HEAD'; do run $command; exits 0; done
verdict ✓
