# The command for an override starts with the base that its name suggests, even in the folder above.
. "$LIB/lib.sh"
put compose.yml <<'END'
services:
  web:
    image: example/web:1.4
END
put deploy/compose.prod.yml <<'END'
services:
  web:
    environment: {MODE: production}
END
commit
attempt check; says 'add -c compose.yml -c deploy/compose.prod.yml NAME'
run add --dry-run -c compose.yml -c deploy/compose.prod.yml shop; lacks 'reject|merges more files'
run add --dry-run -c deploy/compose.prod.yml shop; says 'still reject'; says 'merges more files'

# A file with another name is no base.
git mv compose.yml blog.yml
commit
attempt check; says 'add -c [^ ]+ NAME'; lacks 'blog.yml -c'

# No further file repairs a misspelled key.
echo '    restrat: always' >> blog.yml
run add --dry-run -c blog.yml blog; says 'still reject'; lacks 'merges more files'
