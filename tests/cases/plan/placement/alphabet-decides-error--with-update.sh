# Two new services compete for a node while another service is updated.
. "$LIB/placement.sh"
nodes a b
{ echo services:; service mailer 1G 'node.hostname == b'; } > stack.yml
echo 'docker stack deploy -c stack.yml shop' > deploy.sh
commit
sed -i s/1.4/1.5/ stack.yml
{ service api 4G; search; } >> stack.yml
run diff HEAD; exits 0; says 'might stay pending'
