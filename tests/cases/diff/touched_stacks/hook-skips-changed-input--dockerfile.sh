# A script builds the image, so its Dockerfile is an input of the stack. The hook agrees with `check`.
. "$LIB/lib.sh"
echo 'services: {api: {image: "example/api:1", healthcheck: {test: [CMD, curl, -f, "http://localhost/"]}}}' > stack.yml
printf 'docker build -t example/api:1 api\ndocker push example/api:1\ndocker stack deploy -c stack.yml shop\n' > deploy.sh
printf 'FROM alpine:3.22\nRUN apk add curl\nCOPY api /api\nCMD ["/api"]\n' | put api/Dockerfile
commit
sed -i /RUN/d api/Dockerfile
git add -A
run check; says healthcheck-tool-missing
hook api/Dockerfile; says healthcheck-tool-missing
run check --new; says healthcheck-tool-missing
