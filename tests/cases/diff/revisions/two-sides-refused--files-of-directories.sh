# Each directory has its own configs, also above the stack. Its name and its path are no change.
. "$LIB/hooks.sh"
put old/shop/stack.yml <<'END'
services:
  web:
    image: example/web:1.4
    configs: [site]
    volumes: ["./pages:/pages:ro"]
configs: {site: {file: ../site.txt}}
END
echo one > old/site.txt
cp -R old new
run diff old/ new/ --exit-code; exits 0; says 'no changes'
echo two > new/site.txt
run diff old/ new/; exits 1; says config-content-changed
run diff old/shop new/shop; exits 1; says config-content-changed
