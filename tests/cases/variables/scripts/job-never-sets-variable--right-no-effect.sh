# A variable in `build`, or in a value that a later file replaces, has no effect unless it is required.
. "$LIB/hosted.sh"
echo '- run: docker -H ssh://deploy@shop.example.org stack deploy -c stack.yml -c prod.yml shop' | job 'runs-on: ubuntu-latest'
echo 'FROM node:24' > Dockerfile
put stack.yml <<'END'
services:
  web:
    image: example/web:${TAG}
    build: {context: ., args: {REGISTRY: "${REGISTRY}"}}
    environment: ["LEVEL=${LEVEL}"]
END
put prod.yml <<'END'
services:
  web:
    image: example/web:2.0
    environment: {LEVEL: info}
END
accepts variable-not-passed

sed -i 's/LEVEL:/MODE:/' prod.yml
warns variable-not-passed
sed -i 's/MODE:/LEVEL:/; /image/d' prod.yml
run check; says 'does not set variable `TAG`'
sed -i 's/{REGISTRY}/{REGISTRY:?}/' stack.yml
run check; says 'does not set variable `REGISTRY`'
