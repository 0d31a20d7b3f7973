# Git does not show that TAG has changed, so the steps must not leave the API out.
. "$LIB/lib.sh"
put stack.yml <<'END'
services:
  api: {image: 'example/api:${TAG}', environment: {STORE_HOST: store}}
  mailer: {image: 'example/mailer:1', environment: [LEVEL]}
  site: {image: 'example/site:1'}
  store: {image: 'example/store:1'}
END
commit
sed -i s/store:1/store:2/ stack.yml
export TAG=2 LEVEL=debug
run diff --git HEAD -c stack.yml shop --show steps
says '--only mailer,store .*--only api '; lacks 'only [a-z,]*site'
