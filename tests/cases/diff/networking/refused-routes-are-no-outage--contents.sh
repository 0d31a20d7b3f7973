# Traefik 3.7.1 loads nothing of its directory for the first group of files, and accepts the second.
. "$LIB/lib.sh"
. "$LIB/two_stacks.sh"
mount_routes
site wiki outer
commit
refuses() { run diff HEAD; exits 1; says 'wiki.example.org will go down'; lacks 'was not checked'; git clean -fq; }
accepts() { run diff HEAD --fail-on warning; exits 0; git clean -fq; }
header() { printf 'http:\n  middlewares:\n    tag:\n      headers:\n        customRequestHeaders:\n          X: %s\n' "$1" > routes/more.yml; }
router() { printf '%s\n' '[http.routers.a]' "rule = 'Path(\"/a\")'" 'service = "noop@internal"' "$@" > routes/more.toml; }

for action in 'env HOME' 'getenv "A"' 'secret "a"' 'normalize .Name' 'index .Labels "a"' 'env "A" "B"'; do
    header "a # {{ $action }}"; refuses
done
header 2024-01-02; refuses
printf '\0\5\26\7\0\2\0\0Mac OS X' > routes/._main.yml; refuses
printf '\377\376#\0\n\0' > routes/more.toml; refuses
router '[http.routers.a]' 'priority = 3'; refuses
router 'tls = {options = "default"}' '[http.routers.a.tls]'; refuses

header 'a # {{ or 1 .Name }} {{ (dict "a" 1).a }} {{ env "A B" | upper }}'; accepts
header '"2024-01-02"'; accepts
router 'tls.options = "default"' '[http.routers.a.tls]'; accepts

# Only the first document counts.
sed -i '1i ---\n---' routes/main.yml; refuses
