# The known faults of a version are found on the assumed nodes too.
. "$LIB/lib.sh"
put stack.yml <<'END'
services:
  site:
    image: storefront:1.0
    build: .
END
run check --format json --engine 29.6.1 stack.yml
holds 'sum(it["rule"] == "engine-fault" for it in warnings) == 1'
run check --format json --engine 29.7.2 stack.yml
holds 'sum(it["rule"] == "engine-fault" for it in warnings) == 0'
