# Bash does not mind Latin-1, but takes a line with a byte order mark for a command.
. "$LIB/hooks.sh"
shop
sed -i 's/1.4/${TAG}/' stack.yml
sed -i '1i set -a; . ./live.env' deploy.sh
printf '# K\344se\nTAG=1\n' > live.env
commit
run check; exits 0
printf '\357\273\277TAG=1\n' > live.env
run check; lacks ✓; says 'byte order mark'
printf '\377\376T\0A\0G\0=\0001\0\n\0' > live.env
try_commit -a; lacks ✓; says 'byte order mark'
