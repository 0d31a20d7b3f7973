# Docker skips a byte order mark only at the start of the whole text.
. "$LIB/joined.sh"
sed -i '1s/^/\xef\xbb\xbf/' common.yml
run check; verdict ✓
sed -i '1s/^/\xef\xbb\xbf/' stack.yml
only_error stack.yml 1 'byte order mark'
