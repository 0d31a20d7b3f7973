# Docker has refused the new content and the new mode, so the old ones still run.
. "$LIB/hooks.sh"
shop
printf '    deploy: {mode: replicated}\n    configs: [site]\nconfigs: {site: {file: site.txt}}\n' >> stack.yml
echo 'nodes: {m1: {role: manager}, w1: {}}' > nodes.yml
echo one > site.txt
commit

echo two > site.txt; commit
echo three > site.txt; run diff HEAD; exits 1
echo one > site.txt; run diff HEAD; exits 0; verdict '!'; says 'warning: [^=]* config-content-changed'; lacks 'will reject'

# A revert excuses no other failure.
sed -i s/replicated/global/ stack.yml; run diff HEAD; exits 1; verdict ✗; says 'error: [^=]* service-mode-changed'
commit
sed -i s/global/replicated/ stack.yml; run diff HEAD; exits 0; verdict '!'; says 'warning: [^=]* service-mode-changed'; lacks 'service rm'
