# One of three services has never had room. Whichever of them is updated, that is not a new finding.
. "$LIB/placement.sh"
nodes a b
{ echo services:; service api 5G; service mailer 5G; service web 5G; } > stack.yml
echo 'docker stack deploy -c stack.yml shop' > deploy.sh
commit
for name in api web; do
    sed -i "s/$name:1.4/$name:1.5/" stack.yml
    run check --new --format json; holds 'not errors and not warnings'
    run diff HEAD --format json; exits 1; holds 'not errors'
    git checkout -q stack.yml
done
