# One file is missing, and another is a directory. The report names both, and `--show problems` has both reasons.
. "$LIB/lib.sh"
mkdir two
put stack.yml <<'END'
services:
  web: {image: "example/web:1.0", configs: [one, two]}
configs:
  one: {file: ./one}
  two: {file: ./two}
END
run check; says 'does not exist'; says 'also: stack\.yml:5 \(\./two\)'
run check --show problems; says 'does not exist'; says 'is a directory'; lacks '\(two\)'
