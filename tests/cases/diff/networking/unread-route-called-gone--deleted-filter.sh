# Traefik disables a router whose middleware is missing. The address does not become open.
. "$LIB/proxy_site.sh"
site
echo 'http: {middlewares: {office: {ipAllowList: {sourceRange: [192.0.2.0/24]}}}}' > routes/office.yml
sed -i 's/packed@/office@/' shop.yml
commit
git rm -q routes/office.yml
run diff HEAD; exits 1; says 'office@file'; lacks 'loses? its'
