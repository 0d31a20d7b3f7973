# Empty lists and mappings are fixed with either line ending, and comments stay. A missing number is not fixed.
. "$LIB/lib.sh"
put before <<'END'
services:
  web:
    image: example/web:1.4
    ports: # behind the proxy
    environment: ~
    deploy:
      labels:
  api: {image: "example/api:1.4", volumes: null}
  jobs:
    image: example/jobs:1.4
    deploy:
      replicas:
volumes:
END
put after <<'END'
services:
  web:
    image: example/web:1.4
    # behind the proxy
    deploy:
      labels: {}
  api: {image: "example/api:1.4"}
  jobs:
    image: example/jobs:1.4
    deploy:
      replicas:
END
for ending in '' '\r'; do
    sed "s/$/$ending/" before > stack.yml
    run check --fix stack.yml
    sed "s/$/$ending/" after | diff - stack.yml || fail 'wrong result'
done
