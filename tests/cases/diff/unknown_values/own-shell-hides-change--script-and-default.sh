# The hook and `diff` name an edit that the shell overrides, wherever it is.
. "$LIB/hooks.sh"
shop
sed -i 's/1.4/${TAG}/' stack.yml; echo '    deploy: {replicas: "${COUNT:-2}"}' >> stack.yml
sed -i '1i export TAG=1' deploy.sh
commit
sed -i s/TAG=1/TAG=2/ deploy.sh
TAG=1 run diff main; lacks ✓; says TAG
TAG=2 try_commit -a; lacks ✓; says TAG
sed -i s/:-2/:-0/ stack.yml
COUNT=2 run diff main; lacks ✓; says COUNT
