# An address that is given up without any error is a warning.
. "$LIB/lib.sh"
. "$LIB/two_stacks.sh"
site wiki outer
commit
sed -i s/enable=true/enable=false/ shop.yml
run diff HEAD
exits 0; verdict '!'; says 'wiki\.example\.org'
