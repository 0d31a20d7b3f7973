# Each kind of login that expires is found, also if the registry is in a variable. It takes a second node to matter.
. "$LIB/lib.sh"
image() { echo "services: {web: {image: '$1'}}" > stack.yml; }
warns() { commit; run check --format json; holds "any(it['rule'] == 'registry-login-expires' and '$1' in it['message'] for it in warnings)"; }
silent() { commit; run check --format json; lacks registry-login-expires; }
workflow() { printf 'on: push\nenv: {REGISTRY: ghcr.io}\njobs:\n  release:\n    steps:\n      - %s\n      - run: %s\n' "$1" "$deploy" | put .github/workflows/release.yml; }
deploy='docker stack deploy --with-registry-auth -c stack.yml shop'
ecr=123456789012.dkr.ecr.eu-west-1.amazonaws.com
echo 'nodes: {m1: {role: manager}, w1: {}}' > nodes.yml

image $ecr/web:1.2
for login in "aws ecr get-login-password | docker login --username AWS --password-stdin $ecr" \
    'docker login -u AWS -p "$(aws ecr get-login-password)" "$REGISTRY"' '$(aws ecr get-login --no-include-email)'; do
    printf '%s\n' "$login" "$deploy" > deploy.sh; warns ECR
done
rm deploy.sh
workflow 'uses: aws-actions/amazon-ecr-login@v2'; warns ECR
image ghcr.io/team/web:1.2; silent

workflow '{uses: docker/login-action@v3, with: {registry: "${{ env.REGISTRY }}", password: "${{ secrets.GITHUB_TOKEN }}"}}'; warns GITHUB_TOKEN
workflow '{env: {T: "${{ github.token }}"}, run: "echo $T | docker login ghcr.io -u ci --password-stdin"}'; warns github.token
workflow '{uses: docker/login-action@v3, with: {registry: ghcr.io, password: "${{ secrets.PULL_TOKEN }}"}}'; silent
rm -r .github

image '${CI_REGISTRY_IMAGE}:${CI_COMMIT_SHA}'
login='docker login -u $CI_REGISTRY_USER -p $CI_REGISTRY_PASSWORD $CI_REGISTRY'
printf 'build:\n  script: [%s]\nrelease:\n  script: [%s]\n' "$login" "$deploy" > .gitlab-ci.yml; silent
printf 'release:\n  before_script: [%s]\n  script: [%s]\n' "$login" "$deploy" > .gitlab-ci.yml; warns CI_REGISTRY_PASSWORD
echo "$deploy" > deploy.sh
printf 'release:\n  script: [%s, sh deploy.sh]\n' "$login" > .gitlab-ci.yml; warns CI_REGISTRY_PASSWORD
echo 'nodes: {m1: {role: manager}}' > nodes.yml; silent
