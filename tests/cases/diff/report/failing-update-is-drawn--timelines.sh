# No timeline shows a database as updated that does not start, and the page has only its own.
. "$LIB/wiki.sh"
sed -i s/16/17/ prod.env
sed -i 's/1.28/1.29/; s/api:1.0/api:1.1/' stack.yml
run diff HEAD --format html; says 'id="plans"'; lacks '░|▒'
run diff HEAD --show updates; says 'wiki_api 1st ░'; lacks 'wiki_db 1st'
