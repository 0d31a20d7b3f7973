# One file is missing, and another is a directory. The report says both.
. "$LIB/lib.sh"
mkdir two
put stack.yml <<'END'
services:
  web: {image: "example/web:1.0", configs: [one, two]}
configs:
  one: {file: ./one}
  two: {file: ./two}
END
run check; says 'does not exist'; says 'is a directory'; lacks '\(two\)'
