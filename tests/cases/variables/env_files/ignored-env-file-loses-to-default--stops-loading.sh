# The script loads the ignored `.env`, and then stops doing so.
. "$LIB/lib.sh"
. "$LIB/shop_script.sh"
sed -i 's/17.5/${PG:-16}/' stack.yml; echo .env > .gitignore; echo PG=17 > .env
sed -i '1i set -a; . ./.env; set +a' deploy.sh; commit
run check; lacks dotenv-not-loaded
rm .env; sed -i 1d deploy.sh
run diff HEAD; verdict '?'; says 'no longer loads `.env`'
