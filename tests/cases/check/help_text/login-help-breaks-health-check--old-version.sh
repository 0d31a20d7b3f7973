# Elasticsearch reads `ELASTIC_PASSWORD_FILE` only since 7.6.
. "$LIB/lib.sh"
put stack.yml <<'END'
services:
  search:
    image: elastic/elasticsearch:7.5.2
    ports: ["9200:9200"]
    environment: [xpack.security.enabled=false]
END
run check stack.yml --select insecure-admin-interface; says ELASTIC_PASSWORD; lacks ELASTIC_PASSWORD_FILE
