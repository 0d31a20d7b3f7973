# The closing notes of a plan are shorter than those of `check`, and three findings get no pointer to the first.
. "$LIB/costs.sh"
put stack.yml <<END
services:
  web: {image: "example/web:\${TAG}", env_file: [.env], secrets: [key]}
  lost: {image: example/lost:1, deploy: {$(on nowhere)}}
  db: {image: postgres:17, volumes: ["rows:/var/lib/postgresql/data"], deploy: {update_config: {order: start-first}}}
secrets: {key: {external: true}}
volumes: {rows: {}}
END
echo .env | put .gitignore
commit
run plan; line 'Could not read: \.env \(not found\)\.'; says '(rule: .*){3}'; lacks 'Start with the'
line 'Not checked: external secrets \(--live\) and the variable TAG \(--env-file\)\.'
run check; says "your swarm's external secrets \(use --live\)"
