# A hook in a committed folder or outside the repository would affect others, so the user decides.
. "$LIB/hooks.sh"
shop_with_program
echo true | put team/pre-push
commit
mkdir "$HOME/all"
for folder in team "$HOME/all"; do
    git config core.hooksPath "$folder"
    run init --hook; exits 1; says "$folder/pre-commit: #!/bin/sh exec swarm-plan check --new --changed"
    [ ! -e "$folder/pre-commit" ] || fail "it has written to $folder"
done
git config core.hooksPath /dev/null
run init --hook; exits 1; says 'core\.hooksPath'

git config --unset core.hooksPath
rm -r .git/hooks
ln -s ../team .git/hooks
run init --hook; exits 1; says 'committed'
[ ! -e team/pre-commit ] || fail 'it has written through the link'
