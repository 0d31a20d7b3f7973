# One mistake loses the whole directory. The middleware that goes with it is no second finding.
. "$LIB/proxy_site.sh"
site; commit
echo 'http: {middlewares: {a: {compres: {}}}}' | put routes/office/more.yml
git add -A
hook routes/office/more.yml; exits 1
only_error traefik-file-invalid; says 'no file of the directory `/routes`'
