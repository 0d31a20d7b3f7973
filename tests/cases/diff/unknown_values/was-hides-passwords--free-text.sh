# No format prints an old value from `--was` in an argument or a label, whatever its variable is called. An image stays whole.
. "$LIB/lib.sh"
put deploy.sh <<< "docker stack deploy -c stack.yml shop"
put stack.yml <<'END'
services:
  web:
    image: example/web:${TAG}
    command: run --region ${REGION}
    deploy: {labels: {build: "${BUILD}"}}
END
commit
export TAG=1.5 REGION=south BUILD=Wq7Rt3Yb9Kd2Hs
for format in human json markdown html; do
    run diff HEAD -v --format "$format" --was TAG=3f2a9c1d4e5f6a7b8c9d --was REGION=north --was BUILD=Gh5Lp2Zx8Fv4Ne
    says 3f2a9c1d4e5f6a7b8c9d; lacks 'north|Gh5Lp2'
done
