# Two services of one stack publish the same range.
. "$LIB/lib.sh"
put stack.yml <<'END'
services:
  web: {image: "example/web:1.4", ports: ["20000-21200:20000-21200"]}
  api: {image: "example/api:1.4", ports: ["20000-21200:20000-21200"]}
END
run check --format json; holds 'len(errors) == 1'
