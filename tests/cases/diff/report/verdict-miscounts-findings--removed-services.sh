# Findings about removed services share a location, but each of them counts.
. "$LIB/lib.sh"
printf '%s\n' 'services:' '  '{web,mailer,worker}": {image: 'app:1'}" > stack.yml
echo 'docker stack deploy -c stack.yml shop' > deploy.sh
commit
sed -i '3,$d' stack.yml
run diff HEAD; says '! 2 removed services'
