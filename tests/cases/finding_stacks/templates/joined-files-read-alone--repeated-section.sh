# Docker merges the `networks` of two `-c`, but rejects a text that has the key twice. It also stops at `---`.
. "$LIB/joined.sh"
echo 'networks: {front: {}}' >> common.yml
echo 'networks: {back: {}}' >> stack.yml
only_error stack.yml 6 'defined twice'
run check; says 'common.yml:3'

sed -i -e '$d' -e '1i ---' stack.yml
run check; says 'stack.yml:1:1'; says 'document'
