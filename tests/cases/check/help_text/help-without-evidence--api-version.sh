# The daemon does not start with a `min-api-version` below 1.24.
. "$LIB/lib.sh"
run explain 'client version 1.21 is too old. Minimum supported API version is 1.44'; exits 0; lacks min-api-version
run explain 'client version 1.24 is too old. Minimum supported API version is 1.44'; says '"min-api-version": "1.24"'
