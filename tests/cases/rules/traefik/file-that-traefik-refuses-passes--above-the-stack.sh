# A mount can come from anywhere in the repository.
. "$LIB/proxy_site.sh"
site
sed 's|- \./|- ../|' edge.yml | put stacks/edge.yml; rm edge.yml
sed -i 's|edge.yml|stacks/&|' deploy.sh
commit
echo ' log: {}' >> traefik.yml
hook traefik.yml; exits 1; says 'syntax error'
