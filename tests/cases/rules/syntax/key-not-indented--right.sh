# A misspelled key, or one of Compose, does not belong under the empty key above it.
. "$LIB/lib.sh"
printf 'volumes:\nservises:\n  web:\n    image: example/web:1.4\n' > stack.yml
run check stack.yml; exits 1; says 'did you mean .services'; lacks indent
printf 'services:\n  web:\n    image: example/web:1.4\n    environment:\n    pull_policy: always\n' > stack.yml
run check stack.yml; exits 1; says compose-only-key; lacks indent
