# Docker asks the caller's networks in the order of their names, and internal ones last. The table of calls and `check`
# follow that order, and a name with its network is never ambiguous.
. "$LIB/lib.sh"
printf 'nodes:\n  m1: {role: manager}\n' | put nodes.yml
printf 'services:\n  db: {image: example/db:4.2, networks: [public]}\nnetworks:\n  public: {external: true}\n' | put forum.yml
# leads STACK HOST OPTIONS-OF-ITS-NETWORK SERVICE WARNINGS
leads() {
    printf 'docker stack deploy -c forum.yml forum\ndocker stack deploy -c app.yml %s\n' "$1" | put deploy.sh
    put app.yml <<END
services:
  app: {image: example/app:3.1, environment: {DB_HOST: $2}, networks: [own, public]}
  db: {image: example/db:4.2, networks: [own]}
networks:
  own: {$3}
  public: {external: true}
END
    run plan -s "$1" --format json; holds "[it['services'] for it in report['calls']] == [['$4']]"
    run check --format json; holds "[it['rule'] for it in errors + warnings] == ['alias-conflict'] * $5"
}
leads blog db '' blog_db 0
leads wiki db '' forum_db 1
says '`forum_db`, not to `wiki_db`'
leads blog db 'internal: true' forum_db 1
leads wiki db.wiki_own '' wiki_db 0
leads wiki wiki_db '' wiki_db 0
