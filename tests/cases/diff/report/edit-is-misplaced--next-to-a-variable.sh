# Only the edit that a variable makes is placed in the env file.
. "$LIB/wiki.sh"
sed -i "s/interval: 10s/&, retries: \"\${PG}\"/" stack.yml
commit
sed -i '/team=/d; s/10s/20s/' stack.yml
sed -i 's/wiki/docs/; s/16/17/' prod.env
run diff HEAD -v
says 'team=docs ~'; says 'routers.wiki.rule[^~]*prod.env:1\)'
says '20s \(stack.yml:'; says 'retries: 16 → 17 \(from PG'
