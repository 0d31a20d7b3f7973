# In a new clone, Husky in a subfolder has not set `core.hooksPath` yet. `npm install` will, and bypass a plain hook.
. "$LIB/hooks.sh"
shop_with_program
echo '{"scripts": {"prepare": "cd .. && husky web/.husky"}}' | put web/package.json
echo 'npm test' | put web/.husky/pre-commit
commit
run init --hook; exits 1; says 'web/\.husky/pre-commit'
# `npx husky` in `web` only prints ".git can't be found".
says 'run .npx husky web/\.husky.\.'

# The hooks of a vendored project are not those of this repository.
git rm -qr web
echo '{"scripts": {"prepare": "husky"}}' | put vendor/theme/package.json
echo 'npm test' | put vendor/theme/.husky/pre-commit
commit
run init --hook; exits 0; says 'wrote'
