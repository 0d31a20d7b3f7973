# No format shows a part of a misread password, or the secrets next to it.
. "$LIB/lib.sh"
put stack.yml <<< 'services: {web: {image: "example/web:1.4", environment: {A: "${DB_PASSWORD}", B: "${DB_URL}", C: "${CONNECTION}"}}}'
printf 'set -a\n. ./live.env\ndocker stack deploy -c stack.yml shop\n' | put deploy.sh
put live.env <<'END'
DB_PASSWORD=k7Vq9t&Lm2Xw4 zr81Hp
API_TOKEN=Qe55nBv0Tc
DB_URL=postgres://shop:Yu63sKd9@db/shop?a=1&b=2
CONNECTION=Host=db;Password=Gf20pWx7
END
commit
for options in '' '--format json' '--format sarif' '--format github' '--diff --unsafe-fixes' '--fix --unsafe-fixes -v'; do
    # shellcheck disable=SC2086
    run check $options; says 'live\.env'; lacks 'k7Vq9t|Lm2Xw4|zr81Hp|Qe55nBv0Tc|Yu63sKd9|Gf20pWx7'
done

# Docker gets the start of these passwords, which is shorter than any usual secret.
echo 'DB_PASSWORD=k7Vq9t;Lm2Xw4' > live.env
run diff HEAD --show all; says DB_PASSWORD; lacks k7Vq9t
run check; says env-line-misread; lacks k7Vq9t
echo 'DB_PASSWORD="k7Vq9t Lm2Xw4"' > live.env
echo 'export $(xargs < live.env); docker stack deploy -c stack.yml shop' > deploy.sh
run diff HEAD --show all; says DB_PASSWORD; lacks k7Vq9t
run check; says env-line-misread; lacks k7Vq9t
