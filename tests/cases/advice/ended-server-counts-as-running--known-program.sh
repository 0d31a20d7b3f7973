# `check` warns only for a program that is known to exit with 0 when Docker stops it.
. "$LIB/lib.sh"
put stack.yml <<'END'
x-policy: &policy {restart_policy: {condition: on-failure}}
services:
  web: {image: "nginx:1.27", deploy: {restart_policy: {condition: on-failure}}}
  api: {image: "example/api:1.2", ports: ["80:80"], deploy: *policy}
  backup: {image: "postgres:17", command: [pg_dump, -h, db], deploy: *policy}
END
run check --format json
holds '[it["service"] for it in findings if it["rule"] == "server-stays-down"] == ["web"]'
