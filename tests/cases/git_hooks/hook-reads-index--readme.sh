# The prose of a document touches no stack. Its commands do, and so does a document that is a config.
. "$LIB/hooks.sh"
shop
mv stack.yml web.yml; echo '    portz: []' >> web.yml
echo 'services: {help: {image: "example/help:1", configs: [page]}}
configs: {page: {file: help.md}}' > stack.yml
echo Shop | tee README.md > help.md
commit
echo 'It sells things.' >> README.md
try_commit -a; exits 0; [ -z "$out" ] || fail 'the hook is not silent'
echo More >> help.md
try_commit -a; says 'content of config'
printf '```sh\ndocker stack deploy -c web.yml web\n```\n' >> README.md
try_commit -a; says 'web\.yml'
