# All files count also after an edit, excluded ones never, and a name is no option.
. "$LIB/hooks.sh"
shop
echo '    portz: []' >> stack.yml
echo 'repos: [{repo: x, hooks: [{id: swarm-plan, exclude: stack.yml}]}]' > .pre-commit-config.yaml
commit
export PRE_COMMIT=1
sed -i s/1.4/1.5/ stack.yml; echo one > ./-notes.txt; git add -A
hook -notes.txt stack.yml; exits 0
hook deploy.sh stack.yml; exits 1
echo '    inti: true' >> stack.yml; git add -A
hook; exits 0
sed -i 's/exclude: stack.yml/pass_filenames: false/' .pre-commit-config.yaml
hook; exits 1
unset PRE_COMMIT
ln -s shop ../link
hook "$(dirname "$PWD")/link/stack.yml"; exits 1
