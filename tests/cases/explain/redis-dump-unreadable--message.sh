# The log of a Redis that cannot read its dump leads back to the image that wrote it.
. "$LIB/lib.sh"
run explain "1:M 05 Jan 2027 10:12:44.317 # Can't handle RDB format version 12"; exits 0
says 'format 12'; says 'image that wrote the dump'
