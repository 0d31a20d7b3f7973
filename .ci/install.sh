#!/usr/bin/env bash
# Tests each installation method in a fresh directory, and checks a stack with the installed program.
#
# Part 1 follows the README in a clone, like a new user, without any swarm-plan package. Part 2 builds the
# release packages, and runs the commands of their README against them instead of published packages.
# The program is compiled once, and without optimizations. `.ci/run all` also builds it from the packaged crates.
set -euo pipefail
project=$(cd "$(dirname "$0")/.." && pwd)
work=$(mktemp -d)
trap 'kill "${registry:-}" 2> /dev/null || true; rm -rf "$work"' EXIT
packages="$work/packages"
export CARGO_TARGET_DIR="${CARGO_TARGET_DIR:-$project/target/install}" CARGO_INSTALL_ROOT="$work/cargo"
export PIP_DISABLE_PIP_VERSION_CHECK=1 PRE_COMMIT_HOME="$work/hooks"
export GIT_CONFIG_GLOBAL="$work/gitconfig"
git config --global user.name test
git config --global user.email test@example.org
git config --global safe.directory '*'

# Makes `cargo install` use the debug profile, for which `.ci/run` has already compiled the dependencies.
mkdir "$work/bin"
cat > "$work/bin/cargo" << SHELL
#!/bin/sh
[ "\$1" != install ] || set -- "\$@" --debug
RUSTC_WORKSPACE_WRAPPER="$work/bin/count-builds" exec "$(command -v cargo)" "\$@"
SHELL
cat > "$work/bin/count-builds" << SHELL
#!/bin/sh
case "\$*" in *"--crate-name swarm_plan "*"--crate-type lib "*"metadata,link "*) pwd >> "$work/builds" ;; esac
exec "\$@"
SHELL
chmod +x "$work/bin/cargo" "$work/bin/count-builds"
PATH="$work/bin:$PATH"

mkdir "$work/stacks"
right='services: {web: {image: "nginx:1.27"}}'
wrong='services: {web: {image: "nginx:1.27", imaeg: x}}'
echo "$right" > "$work/stacks/right.yml"
echo "$wrong" > "$work/stacks/wrong.yml"
# The PATH of a machine without Rust.
bare=/usr/bin:/bin
command -v node > /dev/null && bare="$(dirname "$(command -v node)"):$bare"

fail() { cat "$work/log"; echo "$1" >&2; exit 1; }
# Runs a command, and sets `code` to its exit code.
attempt() { "$@" > "$work/log" 2>&1 && code=0 || code=$?; }
# Fails unless the program accepts a valid stack and reports the error in an invalid one. Arguments: NAME COMMAND…
main_job() {
    local name=$1
    shift
    cd "$work/stacks"
    PATH="$bare" "$@" check right.yml > "$work/log" 2>&1 || fail "$name: a correct stack fails"
    ! PATH="$bare" "$@" check wrong.yml > "$work/log" 2>&1 || fail "$name: a wrong stack passes"
    grep -q 'unknown key `imaeg`' "$work/log" || fail "$name: the mistake is not reported"
    cd "$work"
}
# Fails unless the man page is installed under PREFIX. Arguments: NAME PREFIX
manual() { [ -s "$2/share/man/man1/swarm-plan-check.1" ] || fail "$1: no manual"; }
# Runs an install command, and prints how long it took. Arguments: NAME COMMAND…
timed() {
    local name=$1 start=$SECONDS
    shift
    "$@" > "$work/log" 2>&1 || fail "$name: cannot be installed"
    printf '%4d s  %s\n' $((SECONDS - start)) "$name"
}
# Prints the first code block in LANGUAGE after HEADING. Arguments: FILE HEADING LANGUAGE
block() {
    awk -v heading="$2" -v fence="\`\`\`$3" \
        '$0 == heading { found = 1 } on && /^```/ { exit } on; found && $0 == fence { on = 1 }' "$1" | grep .
}
# Commits all files, and fails unless the hook gives the expected result. Arguments: passes|blocked DESCRIPTION
commit() {
    git add --all
    git commit --quiet -m "$2" > "$work/log" 2>&1 && got=passes || got=blocked
    [ "$got" = "$1" ] || fail "the hook: $2: $got"
}
# Follows the guide to set up the hook that installs its own program, and tests it. Arguments: NAME HOOK-REPOSITORY
hook() {
    cd "$(mktemp -d -p "$work")" && git init --quiet
    block "$work/clone/docs/ci.md" "## pre-commit" yaml |
        sed "s|repo: .*|repo: file://$2|; s/rev: .*/rev: $(git -C "$2" rev-parse HEAD)/; s/swarm-plan-system/swarm-plan/" > .pre-commit-config.yaml
    timed "$1" env PATH="$work/tools/bin:$PATH" PIP_NO_INDEX=1 pre-commit install --install-hooks
    try_commits
}
# Fails unless the hook of the current repository passes correct commits and blocks wrong ones.
try_commits() {
    echo "read me" > readme.txt
    commit passes "a commit without a stack"
    echo one > site.conf
    echo 'services: {web: {image: "nginx:1.27", configs: [site]}}
configs: {site: {file: site.conf}}' > stack.yml
    commit passes "a correct stack"
    rm site.conf
    commit blocked "a deleted config file"
    grep -q 'site.conf' "$work/log" || fail "the hook: the deleted file is not reported"
    echo "$wrong" > stack.yml
    commit blocked "a wrong stack"
    grep -q 'unknown key `imaeg`' "$work/log" || fail "the hook: the mistake is not reported"
    cd "$work"
}

python3 -m venv "$work/tools"
"$work/tools/bin/pip" install --quiet pre-commit uv

# Part 1: a clone and the README.
git clone --quiet --no-tags "file://$project" "$work/clone"
# The hook goes first. Its checkout is newer than the clone, so cargo can reuse its build for the clone.
hook "the hook, compiled from a Git URL" "$work/clone"
block "$work/clone/README.md" "## Install and run" sh > "$work/commands"
while IFS= read -r line; do
    cd "$work/clone"
    case $line in
    "cargo install "*)
        timed "$line" sh -c "$line"
        main_job "$line" "$work/cargo/bin/swarm-plan"
        ;;
    "cargo run "*)
        attempt sh -c "$line"
        [ "$code" = 1 ] && grep -q undefined-network "$work/log" || fail "$line: the example has no finding"
        ;;
    "cargo test"*) ;; # The step `tests` runs it.
    *) echo "the README has a command that is not tried: $line" >&2; exit 1 ;;
    esac
done < "$work/commands"

# The README's hook, which runs the installed program.
(
    cd "$(mktemp -d -p "$work")" && git init --quiet
    PATH="$work/cargo/bin:$bare"
    timed "the hook of init --hook" sh -ec "$(block "$work/clone/README.md" "## Check every commit" sh)"
    try_commits
)

# The GitHub action, which installs from the clone.
cd "$work"
mkdir -p workspace/deploy temporary && cp stacks/wrong.yml workspace/deploy/stack.yml
action() { attempt env PIP_NO_INDEX=1 "$work/tools/bin/python" "$work/clone/.ci/action.py" "$work/workspace" "$work/temporary" "$@"; }
# A cache has restored another revision with the same version number, which finds nothing.
mkdir -p temporary/swarm-plan/bin
printf '#!/bin/sh\necho "%s"\n' "$("$work/cargo/bin/swarm-plan" --version)" > temporary/swarm-plan/bin/swarm-plan
chmod +x temporary/swarm-plan/bin/swarm-plan
action working-directory=deploy sarif-file=out.sarif args=stack.yml
[ "$code" = 1 ] && grep -q '^::error file=.*unknown key `imaeg`' log || fail "the action: no annotation"
grep -q unknown-key workspace/deploy/out.sarif || fail "the action: no SARIF report"
rm -r temporary/swarm-plan workspace/deploy/out.sarif

# Part 2: the release packages, with the program from part 1.
program="$work/swarm-plan"
strip -o "$program" "$work/cargo/bin/swarm-plan"
cd "$project"
rm -rf "$CARGO_TARGET_DIR/package"
timed "cargo package" cargo package --workspace --locked --allow-dirty --no-verify
mkdir "$work/crates" && cd "$work/crates"
for crate in "$CARGO_TARGET_DIR"/package/*.crate; do tar xzf "$crate"; done
patches=()
for part in core lint project; do
    patches+=(--config "patch.crates-io.swarm-plan-$part.path='$(echo "$PWD/swarm-plan-$part"-*)'")
done
cd swarm-plan-[0-9]*
# This finds a file that a crate lacks. The step `lints` has checked the dependencies in its directory.
timed "cargo check of the crates" cargo check --offline --target-dir "$project/target/lints" "${patches[@]}"
cd "$work"

python3 "$project/.ci/package.py" "$program" --out "$packages"
python3 - "$project/Cargo.toml" "$packages" << 'PYTHON'
import email, json, pathlib, re, sys, tarfile, tomllib, zipfile

package = tomllib.loads(pathlib.Path(sys.argv[1]).read_text())["package"]
(wheel,) = map(zipfile.ZipFile, pathlib.Path(sys.argv[2]).glob("*.whl"))
metadata = email.message_from_string(wheel.read(next(it for it in wheel.namelist() if it.endswith("/METADATA"))).decode())
assert metadata["Summary"] == package["description"], metadata["Summary"]
assert metadata["Keywords"].split(",") == package["keywords"], metadata["Keywords"]
manifests = [json.load(tarfile.open(it).extractfile("package/package.json")) for it in pathlib.Path(sys.argv[2]).glob("npm-*")]
assert [it["description"] for it in manifests] == [package["description"]] * 2, manifests
assert [it["keywords"] for it in manifests if it["name"] == "swarm-plan"] == [package["keywords"]], manifests
print("the wheel and the npm packages have the description of swarm-plan")

readme = metadata.get_payload()
links = re.findall(r"\]\(([^)]+)\)", readme)
assert links and all(it.startswith("https://") for it in links), links
assert "pip install swarm-plan" in readme and "--path" not in readme and "/path/to/swarm-plan" not in readme, readme
notices = [wheel.read(it) for it in wheel.namelist() if it.endswith("LICENSES-BUNDLED")]
for archive in map(tarfile.open, pathlib.Path(sys.argv[2]).glob("*.tgz")):
    files = {it.name.removeprefix("package/"): it for it in archive}
    assert archive.extractfile(files["README.md"]).read().decode() == readme, archive.name
    if "swarm-plan" in files:
        notices.append(archive.extractfile(files["LICENSES-BUNDLED"]).read())
assert len(notices) == 3 and all(b"\nring " in it and b"\nproptest " not in it for it in notices)
print("each package has the README for registries, and each program has the notices of its libraries")
PYTHON

python3 -m venv "$work/venv"
export PIP_FIND_LINKS="$packages"
python3 "$project/.ci/registry.py" "$packages" > "$work/registry" &
registry=$!
until [ -s "$work/registry" ]; do kill -0 "$registry" && sleep 0.1 || exit 1; done
npm=(env "npm_config_registry=$(cat "$work/registry")" "npm_config_prefix=$work/npm" "npm_config_cache=$work/cache")

python3 "$project/.ci/readme.py" > "$work/published.md"
block "$work/published.md" "## Install and run" sh > "$work/commands"
while IFS= read -r line; do
    case $line in
    "pip install "*)
        PATH="$work/venv/bin:$bare" PIP_NO_INDEX=1 timed "$line" sh -c "$line" < /dev/null
        main_job "$line" "$work/venv/bin/swarm-plan"
        manual "$line" "$work/venv"
        ;;
    "npm install "*)
        PATH="$bare" timed "$line" "${npm[@]}" sh -c "$line" < /dev/null
        main_job "$line" "$work/npm/bin/swarm-plan"
        manual "$line" "$work/npm"
        ;;
    "cargo install "*) echo "not tried, because it downloads a published release: $line" ;;
    *) echo "the published README has a command that is not tried: $line" >&2; exit 1 ;;
    esac
done < "$work/commands"
main_job "npx swarm-plan" "${npm[@]}" npm_config_yes=true npx swarm-plan
main_job "uvx swarm-plan" env UV_FIND_LINKS="$packages" UV_NO_INDEX=1 UV_CACHE_DIR="$work/uv" \
    "$work/tools/bin/uvx" swarm-plan

target=$(rustc -vV | sed -n 's/^host: //p')
mkdir "$work/archive"
timed "the archive" tar xzf "$packages/swarm-plan-$target.tgz" -C "$work/archive"
main_job "the archive" "$work/archive/swarm-plan"
manual "the archive" "$work/archive"

# After the setup for a release, the hook installs the wheel and compiles nothing.
git clone --quiet --no-tags "file://$project" "$work/published" && cd "$work/published"
.ci/set-owner Example > /dev/null
! git grep -E 'OWNER/swarm[-]plan|ghcr\.io/[E]xample' || { echo "set-owner missed these lines" >&2; exit 1; }
sed -i 's/^published = false$/published = true/' pyproject.toml
echo "does not compile" > src/main.rs
git commit --quiet --all --message "Publish"
hook "the hook, from the published wheel" "$work/published"

# The GitHub action and the GitLab job, with the published wheel.
action install=pypi working-directory=deploy sarif-file=out.sarif "args=stack.yml; touch a \$(touch b)"
[ "$code" = 2 ] && [ "$(ls workspace/deploy)" = stack.yml ] || fail "the action: the text of an input is run"
[ -x temporary/swarm-plan/bin/swarm-plan ] || fail "the action: the wheel is not installed"
cd workspace
"$work/tools/bin/python" - "$project/.gitlab/swarm-plan.yml" > ../job.sh << 'PYTHON'
import shlex, sys, yaml
pipeline = yaml.safe_load(open(sys.argv[1]))
variables = pipeline["variables"] | {"SWARM_PLAN_INSTALL": "pip install --quiet swarm-plan"}
exports = [f"export {name}={shlex.quote(value)}" for name, value in variables.items()]
print("set -e", *exports, *pipeline["swarm-plan"]["before_script"], *pipeline["swarm-plan"]["script"], sep="\n")
PYTHON
python3 -m venv "$work/job"
attempt env PATH="$work/job/bin:$bare" PIP_NO_INDEX=1 sh ../job.sh
[ "$code" = 1 ] && grep -q unknown-key gl-code-quality-report.json || fail "the GitLab job: no report"
echo "the GitHub action and the GitLab job install the program and report its findings"

[ "$(wc -l < "$work/builds")" = 1 ] || { cat "$work/builds"; echo "the library was not compiled exactly once" >&2; exit 1; }
echo "the library was compiled once"

if [ -n "${GATE_ALL:-}" ]; then
    cd "$project"
    # Cargo verifies the program against its packaged parts, and caches them like published crates. A copy
    # from an earlier run has the same version, so Cargo would use it instead of the current code.
    rm -rf "${CARGO_HOME:-$HOME/.cargo}"/registry/{cache,src}/-*/swarm-plan-{core,lint,project}-* \
        "$CARGO_TARGET_DIR"/debug/build/swarm-plan-{core,lint,project}
    timed "cargo package, verified" cargo package --workspace --locked --allow-dirty
    main_job "the package for crates.io" "$CARGO_TARGET_DIR/debug/swarm-plan"
fi
