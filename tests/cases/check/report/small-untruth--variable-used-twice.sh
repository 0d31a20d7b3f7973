# A variable counts once, however often the stack uses it.
. "$LIB/lib.sh"
printf 'REGION=eu\nTAG=1.0\n' > .env
put stack.yml <<'END'
services:
  web: {hostname: "${REGION}", image: "example/web:${TAG}"}
  api: {image: "example/api:${TAG}"}
END
run check stack.yml --show all; says 'and 1 more variable are'
