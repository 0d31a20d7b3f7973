# A misspelled `source` is one mistake.
. "$LIB/lib.sh"
stack() { printf 'services:\n  web:\n    image: example/web:1.4\n    volumes:\n      - type: bind\n        %s\n        target: /data\n' "$1" > stack.yml; }
for key in src sorce; do
    stack "$key: /srv/data"; run check stack.yml --format json; holds '[it["rule"] for it in errors] == ["unknown-key"]'
    says 'did you mean `source`'
done
stack 'read_only: true'; run check stack.yml; exits 1; says 'needs a `source`'
