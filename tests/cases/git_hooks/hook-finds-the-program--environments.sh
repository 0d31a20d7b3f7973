# A hook would miss a program in an activated environment of Python or Conda as soon as the user leaves it.
# Conda's base environment is active in every shell, and a second copy that stays on PATH is enough.
. "$LIB/lib.sh"
echo 'services: {web: {image: "nginx:1.29"}}' > stack.yml
commit
mkdir "$HOME/tools"
ln -s "$(command -v git)" "$HOME/tools/git"
usual="$HOME/tools:/usr/bin:/bin"
for prefix in venv conda conda/envs/shop .local; do
    mkdir -p "$HOME/$prefix/bin"
    ln -s "$SWARM_PLAN" "$HOME/$prefix/bin/swarm-plan"
done
echo 'home = /usr/bin' > "$HOME/venv/pyvenv.cfg"
mkdir "$HOME/conda/conda-meta" "$HOME/conda/condabin" "$HOME/conda/envs/shop/conda-meta"

for prefix in venv conda/envs/shop; do
    PATH="$HOME/$prefix/bin:$usual" attempt init --hook
    exits 2; says 'Python environment'
    [ ! -e .git/hooks/pre-commit ] || fail "the hook was written"
done
PATH="$HOME/venv/bin:$HOME/.local/bin:$usual" run init --hook; exits 0; says 'wrote'
PATH="$HOME/conda/bin:$usual" run init --hook; exits 0; says 'kept'
