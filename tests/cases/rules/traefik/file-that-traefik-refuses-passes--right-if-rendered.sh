# A placeholder is a fault only if nothing replaces it.
. "$LIB/proxy_site.sh"
site
sed -i 's/:80/:${PORT}/' traefik.yml
only_error traefik-value-invalid
commit
for step in 'envsubst < traefik.yml > new.tmp; mv new.tmp traefik.yml' 'sed -i "s/..PORT./80/" traefik.yml' 'fillout traefik.yml'; do
    { echo "$step"; git show HEAD:deploy.sh; } > deploy.sh
    run check; exits 0; lacks 'does not replace'
done
