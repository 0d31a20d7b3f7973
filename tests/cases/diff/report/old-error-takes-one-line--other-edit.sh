# An old error gets one line beside the edit of another key, and its whole finding once the change edits its own key.
. "$LIB/lib.sh"
echo 'docker stack deploy -c stack.yml shop' > deploy.sh
put stack.yml <<'END'
services:
  api:
    image: example/api:1.4
    networks: [inner]
END
commit
sed -i s/1.4/1.5/ stack.yml
run diff HEAD; exits 1; says 'api would restart'; says 'Existing error: [^(]*inner[^(]*\(stack.yml:4\)\. Use -v for help'; lacks '= help:'
sed -i 's/inner/inner, default/' stack.yml
run diff HEAD; exits 1; says 'inner.*not new.*= help:'; lacks 'Existing error'
