# A fault takes down its own router, and does not hide that another address of the service will no longer be reachable.
. "$LIB/lib.sh"
. "$LIB/two_stacks.sh"
site wiki outer
echo '        - traefik.http.routers.help.rule=Host("help.example.org")' >> shop.yml
commit
sed -i 's/=outer/=inner/; s/help.example/faq.example/' shop.yml
run diff HEAD; exits 1; says 'error: wiki.example.org will go down'; says 'help.example.org will no longer be reachable'
