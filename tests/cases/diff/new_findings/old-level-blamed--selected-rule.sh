# An error about indentation has the same place and words, whichever other rules run.
. "$LIB/lib.sh"
printf '%s\n' 'services:' '  web:' '    image: example/web:1.4' '    environment:' '    MODE: live' > stack.yml
run check stack.yml --format short --select wrong-type; exits 1
says 'stack.yml:5:5.*MODE. is next to .environment'; lacks 'unknown-key'
run check stack.yml --format short; says 'stack.yml:5:5.*MODE. is next to .environment'
