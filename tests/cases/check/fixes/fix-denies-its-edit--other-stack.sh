# The files of one stack cannot be written. The summary names those of the other stack, and only its password is saved.
. "$LIB/lib.sh"
printf 'docker stack deploy -c blog.yml blog\ndocker stack deploy -c base.yml -c live.yml shop\n' > deploy.sh
commit
database() { printf 'services:\n  %s:\n    image: postgres:17\n    environment:\n      POSTGRES_PASSWORD: %s\n' "$@"; }
database db Rv6-dWq41ZpK > blog.yml
database db Hq4-zLm82TxB > base.yml
database orders Wv7-kPn93RdC > live.yml
chmod 444 live.yml
attempt check --fix --unsafe-fixes; exits 2
says 'fixed 1 problem in blog.yml'; says 'secret create blog_db'; lacks 'secret create shop_'
grep -q Hq4-zLm82TxB base.yml || fail 'the base file was changed'
[ "$(ls .swarm-plan-secrets)" = blog_db_postgres_password ] || fail 'a password that is still in its file was saved'
