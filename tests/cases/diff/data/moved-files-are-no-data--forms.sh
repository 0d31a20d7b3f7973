# A moved directory loses nothing if Git has all of its files. Any sign that the service writes there keeps the warning.
. "$LIB/lib.sh"
# starts SOURCE TARGET: a new repository that mounts `boards`, which has two dashboards.
starts() {
    cd "$(mktemp -d "$HOME/shop-XXXX")"
    echo 'docker stack deploy -c stack.yml shop' > deploy.sh
    printf 'services:\n  charts:\n    image: grafana/grafana:12.0.2\n    volumes: ["%s:%s"]\n' "$1" "$2" > stack.yml
    echo '{"title": "Sales"}' | put boards/sales.json
    echo '{"title": "Stock"}' | put boards/stock.json
}
moves() { commit; mkdir ops; git mv boards ops/boards; sed -i.bak 's#/boards:#/ops/boards:#' stack.yml; rm stack.yml.bak; }
passes() { run diff HEAD; says 'charts will restart'; lacks 'without its data'; }
warns() { run diff HEAD; says 'without its data'; }
folder=/var/lib/grafana/dashboards

starts ./boards $folder; moves; passes
hook; lacks 'without its data'
starts /srv/shop/boards $folder; moves; passes
starts ./boards $folder; printf '*.log\nops/notes.txt\n**/cache\n' > .gitignore; : > boards/.gitkeep; moves; passes
starts ./boards $folder; moves; git rm -qf ops/boards/stock.json; echo '{}' > ops/boards/sales.json; passes
starts ./boards $folder; echo '*/node_modules' > .gitignore; moves; passes

starts ./boards $folder; echo '*.db' > .gitignore; echo rows > boards/charts.db; moves; warns
starts ./boards /var/lib; moves; warns
starts ./boards $folder; echo '**/boards/drafts/' > .gitignore; moves; warns
starts ./boards $folder; echo '*.tmp' > boards/.gitignore; moves; warns
starts ./boards $folder; echo rows > boards/charts.db; moves; warns
starts ./boards $folder; : | put boards/uploads/.gitkeep; moves; warns
starts ./boards $folder; rm boards/*; echo 'Grafana saves here.' > boards/README.md; moves; warns
starts ./boards $folder; moves; echo '{}' | put boards/saved.json; warns
