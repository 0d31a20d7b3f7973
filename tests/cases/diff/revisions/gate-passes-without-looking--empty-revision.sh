# A variable of the pipeline is not set, so that the commit would be compared with itself.
. "$LIB/lib.sh"
echo 'services: {web: {imaeg: "example/web:1.4"}}' > stack.yml
commit
attempt check --new=; exits 2; says revision
