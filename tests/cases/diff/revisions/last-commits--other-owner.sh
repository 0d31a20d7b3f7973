# If Git refuses the repository, the error says why.
. "$LIB/lib.sh"
echo 'services: {web: {image: "example/web:1.4"}}' > stack.yml
commit
GIT_CONFIG_NOSYSTEM=1 GIT_TEST_ASSUME_DIFFERENT_OWNER=1 attempt diff --last 1
exits 2; says 'another user owns it.*safe.directory'
