# The change adds an error, and every site answers 404. That fails a plain `diff`.
. "$LIB/lib.sh"
. "$LIB/two_stacks.sh"
site wiki outer
commit
sed -i s/providers.swarm/providers.docker/ edge.yml
run diff HEAD
exits 1; says 'wiki\.example\.org'
