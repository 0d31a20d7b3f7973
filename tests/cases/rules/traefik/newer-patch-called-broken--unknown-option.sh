# A patch after the table may have any option that is no slip.
. "$LIB/proxy_site.sh"
site
sed -i 's/":80"/":80", http: {quietMode: true}/' traefik.yml
only_error traefik-provider-mismatch
sed -i 's/v3.7.1/v3.7.99/' edge.yml
run check --format json; holds 'not any("quietMode" in it["message"] for it in errors + warnings)'
checked edge.yml shop.yml
