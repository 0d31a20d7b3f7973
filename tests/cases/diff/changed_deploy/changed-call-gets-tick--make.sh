# Make runs on the server, and gets another stack name.
. "$LIB/lib.sh"
. "$LIB/shop_script.sh"
rm deploy.sh; printf 'NAME ?= shop\ndeploy:\n\tdocker stack deploy -c stack.yml $(NAME)\n' > Makefile
echo 'ssh manager.example.org "cd /srv/app && make deploy NAME=market"' > release.sh; commit
sed -i s/market/bazaar/ release.sh
run diff HEAD; verdict not ✓
says 'change to release\.sh was not checked'
