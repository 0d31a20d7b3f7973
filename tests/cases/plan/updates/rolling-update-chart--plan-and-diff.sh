# Tasks go down one after the other, and `plan` and `diff` draw the same bars.
. "$LIB/lib.sh"
put stack.yml <<'END'
services:
  web:
    image: example/web:1.4
    deploy: {replicas: 2}
END
printf 'nodes:\n  alder: {role: manager}\n  birch: {}\n' | put nodes.yml
commit
sed -i 's/1.4/1.5/' stack.yml
has_rolling_bars() {
    says 'shop_web: stop-first, 1 task at a time, takes about'
    says 'shop_web\.[12] (alder|birch) (░){1,6}(×)+(█)+ '
    says 'shop_web\.[12] (alder|birch) (░){20,}(×)+(█)+ '
    says 'old version × down █ new version'
}
run plan --show updates; exits 0; has_rolling_bars
run diff HEAD --show updates; exits 0; has_rolling_bars
sed -i 's/replicas: 2/replicas: 3/' stack.yml
run diff HEAD --show updates; says 'shop_web\.3 (alder|birch) \++(█)+ '
