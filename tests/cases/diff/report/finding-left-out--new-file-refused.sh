# A file that Docker refuses also shows the other findings that the change adds.
. "$LIB/lib.sh"
printf 'services:\n  web:\n    image: example/web:1\n' > stack.yml
commit
printf '    prots: []\n    environment: {DB_PASSWORD: k7Vq9tLm2Xw4}\n' >> stack.yml
run diff HEAD; exits 1; once '`prots`'; says secret-in-environment; lacks k7Vq9t
