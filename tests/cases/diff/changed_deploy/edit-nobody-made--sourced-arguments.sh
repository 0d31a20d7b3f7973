# A sourced script gets its own arguments, so its `sed` does not replace the name of the stack.
. "$LIB/lib.sh"
put shop.yml <<'END'
services:
  web:
    image: example/web:1.4
    environment: {SITE: shop-admin}
END
put replace.sh <<'END'
sed -i "s/$1/$2/" "$3"
END
put deploy.sh <<'END'
prepare() { source ./replace.sh http: https: "$FILE"; }
for part in shop shop-admin; do prepare "$part"; done
docker stack deploy -c shop.yml shop
END
commit
sed -i 's/ shop-admin//' deploy.sh
sed -i 's/1.4/1.5/' shop.yml
run diff HEAD; says '1.4 → 1.5'; lacks SITE
