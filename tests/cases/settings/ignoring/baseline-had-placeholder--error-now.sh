# Release 44eab02b saved these values as warnings about placeholders. Its baseline still accepts them, but no other password.
. "$LIB/lib.sh"
echo 'docker stack deploy -c stack.yml shop' > deploy.sh
stack() { echo "services: {app: {image: 'example/app:1.4', environment: {DB_PASSWORD: $1, ADMIN_TOKEN: admin_token}}}" > stack.yml; }
stack not-really-secure
run check --format json; holds 'len(errors) == 2'
sed 's/"severity": *"error"/"severity": "warning"/' <<< "$stdout" > "$HOME/baseline.json"
run check --baseline "$HOME/baseline.json"; exits 0
stack Vq7-mzT41kRw
run check --baseline "$HOME/baseline.json"; exits 1; says 'error: .DB_PASSWORD.'; says '1 finding is already in the baseline'
