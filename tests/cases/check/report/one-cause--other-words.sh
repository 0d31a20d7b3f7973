# Two uses of a required variable are one finding, although their texts differ.
. "$LIB/lib.sh"
put stack.yml <<'END'
services:
  web:
    image: example.org/web:${TAG:?the release}
  api:
    image: example.org/api:${TAG:?set it}
    hostname: ${HOST:?set it}
END
run check --strict --format json
holds '[it["rule"] for it in errors] == ["required-variable-missing"] * 2'
