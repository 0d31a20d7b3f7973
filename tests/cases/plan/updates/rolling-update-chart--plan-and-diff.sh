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
    says '1st (░){1,6}(×)+(█)+ '
    says '2nd (░){20,}(×)+(█)+ '
    says 'old version × down █ new version'
}
run plan --show updates; exits 0; has_rolling_bars; says 'takes 35s. Each service updates stop-first, 1 task at a time'
run diff HEAD --show updates; exits 0; has_rolling_bars; says '1 at a time, stop-first, 35s'
sed -i 's/replicas: 2/replicas: 3/' stack.yml
run diff HEAD --show updates; says '(1st|2nd|3rd|new) \++(█)+ '
