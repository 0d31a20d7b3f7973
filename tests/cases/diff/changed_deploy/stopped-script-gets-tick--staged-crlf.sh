# The hook notices new CRLF line endings too.
. "$LIB/lib.sh"
. "$LIB/shop_script.sh"
commit
sed -i 's/$/\r/' deploy.sh; git add -A
hook deploy.sh; lacks '✓'; says CRLF
