# A value that is the name of a secret which another stack of the swarm uses is not certain to be a password.
. "$LIB/lib.sh"
put app.yml <<< 'services: {app: {image: "example/app:1", environment: {API_TOKEN: billing_key_7Qx9}}}'
put jobs.yml <<< 'services: {job: {image: "example/job:1"}}'
printf 'docker stack deploy -c %s.yml %s\n' app app jobs jobs | put deploy.sh
commit
run check --format json
holds 'any(it["rule"] == "secret-in-environment" for it in errors)'

put jobs.yml <<'END'
services: {job: {image: "example/job:1", secrets: [billing_key_7Qx9]}}
secrets: {billing_key_7Qx9: {external: true}}
END
run check --format json
holds 'all(it["rule"] != "secret-in-environment" for it in errors)'
