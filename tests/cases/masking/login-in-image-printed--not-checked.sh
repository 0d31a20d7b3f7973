# The list of images that were not looked up has no login, but keeps a digest.
. "$LIB/lib.sh"
put stack.yml <<'END'
services:
  web:
    image: ann:Harbor17xQ@registry.example.org/web:1.4
  api:
    image: example/api@${DIGEST}
END
run check --format json
lacks Harbor17xQ
says '[*]@registry.example.org/web:1.4'
says 'example/api@.[{]DIGEST'
