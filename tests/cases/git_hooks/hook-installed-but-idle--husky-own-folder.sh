# Husky runs the scripts of the folder that it was given. `npx husky` would turn the team's hooks there off.
. "$LIB/hooks.sh"
shop_with_program
echo '{"scripts": {"prepare": "husky .config/husky"}}' > package.json
echo 'npm test' | put .config/husky/pre-commit
commit
echo 'sh -e .config/husky/pre-commit' | put .config/husky/_/pre-commit
git config core.hooksPath .config/husky/_
run init --hook; exits 1; says 'to \.config/husky/pre-commit'; says 'run .npx husky \.config/husky'
offered_lines >> .config/husky/pre-commit
chmod +x .config/husky/_/pre-commit
run init --hook; exits 0

# In a new clone, only the `prepare` script has the folder.
git config --unset core.hooksPath
run init --hook; exits 1; says 'run .npx husky \.config/husky'
echo '{"scripts": {"prepare": "husky || true"}}' > package.json
run init --hook; exits 1; says 'run .npx husky.\.'
