# build.sh renders stack.yml from stack.yml.in with envsubst, and deploy.sh deploys the result. The template is the
# stack, so its misspelled network must be found.
. "$LIB/lib.sh"
put stack.yml.in <<'END'
services:
  web:
    image: example/web:${TAG}
    networks: [front, bakc]
networks:
  front:
  back:
END
put build.sh <<'END'
FLAVOR=""
if [ "$1" = small ]; then FLAVOR=-small; fi
OUT=stack$FLAVOR.yml
envsubst < $OUT.in > $OUT
END
put deploy.sh <<'END'
docker stack deploy -c stack.yml shop
END
run check
says 'bakc'
exits 1

# The step can also be in the deploy script.
rm build.sh
sed -i '1i envsubst < stack.yml.in > stack.yml' deploy.sh
run check; exits 1; says 'bakc'

# A step that we don't see can fill in placeholders.
sed -i 1d deploy.sh
sed -i 's/bakc/back/; s/${TAG}/@TAG@/' stack.yml.in
run check; exits 0; says 'no problems found in stack.yml.in'
