# A caveat that protects data is a note, and the further step stays with its alternative.
. "$LIB/lib.sh"
put stack.yml <<'END'
services:
  queue:
    image: rabbitmq:4.1
END
run check stack.yml --select data-outside-volume --format json
holds 'any("copy the data" in it for it in findings[0]["notes"]) and "copy" not in findings[0]["help"]'
holds '[it.count(";") for it in findings[0]["help"].splitlines()] == [1]'
