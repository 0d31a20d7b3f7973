# A new service copies a wrong entry point from an old one. Its site will not answer, so the commit adds an error.
. "$LIB/lib.sh"
. "$LIB/two_stacks.sh"
site wiki public
commit
site blog public
hook shop.yml
exits 1; says traefik-entrypoint-unknown
