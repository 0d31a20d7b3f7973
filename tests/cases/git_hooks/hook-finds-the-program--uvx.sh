# `uvx` puts the program on PATH for one command only. So `init --hook` refuses, and later commits still work.
. "$LIB/lib.sh"
echo 'docker stack deploy -c stack.yml shop' > deploy.sh
put stack.yml <<'END'
services:
  web:
    image: nginx:1.29
END
commit
# The user's own PATH has Git and the shell's tools, and no swarm-plan.
mkdir "$HOME/tools"
ln -s "$(command -v git)" "$HOME/tools/git"
usual="$HOME/tools:/usr/bin:/bin"
try_commit() { PATH=$1 git -c user.name=test -c user.email=test@example.org commit -q -a -m change > "$HOME/commit" 2>&1; }
folder="$HOME/.cache/uv/archive-v0/Qm3xT7pLw9RkZb2N"
mkdir -p "$folder/bin"
cp "$SWARM_PLAN" "$folder/bin/swarm-plan"
printf 'home = /usr/bin\nuv = 0.14.1\n' > "$folder/pyvenv.cfg"
echo 'Signature: 8a477f597d28d172789f06886806bc55' > "$folder/CACHEDIR.TAG"
SWARM_PLAN="$folder/bin/swarm-plan" PATH="$folder/bin:$usual" UV="$HOME/.local/bin/uv" attempt init --hook
exits 2
says 'uv tool install'
sed -i 's/1.29/1.29.1/' stack.yml
try_commit "$usual" || fail "a harmless commit is blocked: $(tail -n 1 "$HOME/commit")"
