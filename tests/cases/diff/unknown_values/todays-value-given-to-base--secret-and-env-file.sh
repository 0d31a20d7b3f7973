# An untracked env file is outside Git too. A committed value is not, even if the shell repeats it.
. "$LIB/hooks.sh"
shop
printf '    secrets: [ca]\nsecrets: {ca: {name: "ca_${TAG}", file: ca.crt}}\n' >> stack.yml
echo one > ca.crt
commit
echo TAG=7 > ../job.env
run diff main --env-file ../job.env; exits 0; says 'no changes'
echo two > ca.crt
run diff main --env-file ../job.env; exits 0; says ca_7
TAG=7 hook ca.crt; lacks 'name did not'
sed -i '1i export TAG=7' deploy.sh; commit
echo three > ca.crt
TAG=7 run diff main; exits 1
