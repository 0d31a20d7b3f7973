# However Docker rejects the commit with the upgrade, its fix is compared with the commit before it.
. "$LIB/hooks.sh"
shop_with_database
printf '    configs: [site]\n    networks: [default]\nconfigs: {site: {file: site.txt}}\n' >> stack.yml
echo one > site.txt
echo 'nodes: {m1: {role: manager}}' > nodes.yml
commit; good=$(git rev-parse --short=8 HEAD)
upgrade() { git checkout -q "$good" stack.yml; sed -i s/15.8/16.4/ stack.yml; }

for mistake in 's/^    secrets/   secrets/' 's/site.txt/stie.txt/' 's/\[default\]/[back]/'; do
    upgrade; sed -i "$mistake" stack.yml; commit
    echo '# still broken' >> stack.yml; commit
    upgrade
    run diff HEAD; exits 1; says "^Compared with commit $good.*image-major-jump"
    git reset -q --hard "$good"
done

# Docker also stops at a config whose content changes under the same name.
upgrade; echo two > site.txt; commit
sed -i 's/{file:/{name: site_v2, file:/' stack.yml
run diff HEAD; exits 1; says "^Compared with commit $good.*image-major-jump"
hook; says "image-major-jump.*$good"
