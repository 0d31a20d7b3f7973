# Outside a commit too, prose needs no search of the base. Any other edit is still seen.
. "$LIB/hooks.sh"
shop
printf '    configs: [page]\nconfigs: {page: {file: help.md}}\n' >> stack.yml
echo Shop | tee README.md > help.md
mkdir src; touch src/{1..1500}.c
commit
echo 'It sells things.' >> README.md
GIT_TRACE=$HOME/trace hook README.md; exits 0; silent
if git --attr-source=HEAD version; then GIT_TRACE=$HOME/trace hook; exits 0; silent; fi
! grep ls-tree "$HOME/trace" || fail 'the base is listed'
echo More >> help.md
hook; says 'content of config'
printf 'services: {a: {image: "a/b:1", portz: []}}\n' | put other/stack.yml
hook; exits 1
