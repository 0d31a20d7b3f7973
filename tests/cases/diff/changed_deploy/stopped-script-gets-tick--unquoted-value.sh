# Bash runs `Market` as a command and stops, although no stack uses the variable.
. "$LIB/lib.sh"
. "$LIB/shop_script.sh"
echo TAG=1.4 > live.env; sed -i '1i set -ea; . ./live.env' deploy.sh; commit
echo 'TITLE=Corner Market' >> live.env; git add -A
! bash -ec '. ./live.env' 2> /dev/null || fail "Bash accepts the file"
run diff HEAD; verdict '!'; says 'TITLE'
hook live.env; says env-line-misread
