# All that is left can be read, so the middleware is certainly missing.
. "$LIB/proxy_site.sh"
site
mkdir routes/office; mv routes/common.yml routes/office
echo '# Nothing yet.' > routes/later.yml
commit
run check; exits 0; lacks packed
git rm -qr routes/office
hook; exits 1; says 'packed@file'
