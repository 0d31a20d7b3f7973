# Git refuses a repository of another user. The suggested command makes it readable.
. "$LIB/lib.sh"
echo 'services: {web: {image: "example/web:1.0"}}' > stack.yml
echo 'docker stack deploy -c stack.yml shop' > deploy.sh
commit
export GIT_TEST_ASSUME_DIFFERENT_OWNER=1 GIT_CONFIG_NOSYSTEM=1
attempt diff --git HEAD; exits 2; says 'another user owns it'
bash -c "$(cut -d '`' -f 2 <<< "$out")"
run diff --git HEAD; exits 0; says 'no changes'
