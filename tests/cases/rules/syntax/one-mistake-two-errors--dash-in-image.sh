# A dash in the message of a required variable makes the image invalid. That is one mistake.
. "$LIB/lib.sh"
printf 'services:\n  web:\n    image: example/web:${TAG:?a - b}\n' | put stack.yml
run check stack.yml; exits 1; says '✗ 1 error'; says 'without `-`'; says 'will reject'
