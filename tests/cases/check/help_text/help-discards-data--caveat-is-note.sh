# A caveat that protects data is a note, and each further step has a line of its own.
. "$LIB/lib.sh"
put stack.yml <<'END'
services:
  queue:
    image: rabbitmq:4.1
END
run check stack.yml --select data-outside-volume --format json
holds 'any("copy the data" in it for it in findings[0]["notes"]) and "copy" not in findings[0]["help"]'
holds '[";" in it for it in findings[0]["help"].splitlines()] == [False, False]'
