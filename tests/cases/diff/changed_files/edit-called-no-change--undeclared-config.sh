# Another program declares the config, so the specs don't have it.
. "$LIB/lib.sh"
. "$LIB/shop_script.sh"
echo 'python3 render.py stack.yml | docker stack deploy -c - shop' > deploy.sh
sed -i '3a\    configs:\n      - site' stack.yml; commit
sed -i 's/- site/- portal/' stack.yml
run diff HEAD; verdict not ✓; says portal
