# Release 44eab02b took the byte order mark for a part of the first name in an env file. Its baseline still accepts that finding.
. "$LIB/lib.sh"
echo 'docker stack deploy -c stack.yml shop' > deploy.sh
echo 'services: {web: {image: "example/web:1.4", env_file: app.env}}' > stack.yml
printf '\xef\xbb\xbfA="b"\n' > app.env
commit
put baseline.json <<'END'
{"schema": "swarm-plan/check/1", "findings": [{
  "rule": "env-file-literal", "severity": "warning", "path": "app.env", "range": {"start": {"line": 1, "column": 4}}, "service": "web",
  "fingerprint": "0", "key": ".\ufeffA", "subjects": [{"id": "ad9532d578bf2980"}]
}]}
END
run check --baseline baseline.json --fail-on warning; exits 0
printf '\xef\xbb\xbfB="b"\n' > app.env
run check --baseline baseline.json --fail-on warning; exits 1
