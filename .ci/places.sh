#!/usr/bin/env bash
# Tests the program with the real pre-commit, and with other tools that read its output formats.
# Usage: places.sh PROGRAM. A part whose tools are not available is skipped with a message.
set -euo pipefail
program=$(realpath "$1")
project=$(cd "$(dirname "$0")/.." && pwd)
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT

packages=(pre-commit junitparser check-jsonschema sarif-tools)
if command -v python3 > /dev/null && python3 -m venv "$work/venv" 2> /dev/null &&
    timeout 300 "$work/venv/bin/pip" install --quiet --disable-pip-version-check "${packages[@]}" > "$work/pip" 2>&1; then
    tools="$work/venv/bin"
else
    echo "skipped, because the Python packages are not available: pre-commit, readers of the formats"
    tools=
fi

mkdir "$work/bin" "$work/repository"
ln -s "$program" "$work/bin/swarm-plan"
export PATH="$work/bin:$PATH" PRE_COMMIT_HOME="$work/hooks" GIT_CONFIG_GLOBAL="$work/gitconfig"
git config --global user.name test
git config --global user.email test@example.org
git config --global safe.directory '*'
cd "$work/repository"
good='services: {web: {image: "nginx:1.27"}}'
bad='services: {web: {imaeg: "nginx:1.27", networks: [inner]}}'

if [ -n "$tools" ]; then
    git init --quiet
    cat > .pre-commit-config.yaml << YAML
repos:
  - repo: $project
    rev: $(git -C "$project" rev-parse HEAD)
    hooks: [{id: swarm-plan-system}]
YAML
    "$tools/pre-commit" install > /dev/null
    echo "$good" > stack.yml
    git add . && git commit --quiet -m good > "$work/out" 2>&1 || { cat "$work/out"; echo "the hook blocks a good commit" >&2; exit 1; }
    echo "$bad" > stack.yml
    git add .
    if git commit --quiet -m bad > "$work/out" 2>&1; then echo "the hook lets a bad commit pass" >&2; exit 1; fi
    grep -q 'unknown key `imaeg`' "$work/out" || { cat "$work/out"; exit 1; }
    [ "$(git log --format=%s)" = good ]
    echo "$good" > stack.yml && echo "read me" > readme.txt
    git add . && git commit --quiet -m text > "$work/out" 2>&1 || { cat "$work/out"; exit 1; }
    echo "pre-commit: a bad commit is blocked, good ones pass"

    # Tests the command of the `swarm-plan` hook. A local hook runs it with PROGRAM, so nothing is compiled.
    mkdir "$work/other" && cd "$work/other" && git init --quiet
    entry=$(sed -n 's/^  entry: \(.*--changed\)$/\1/p' "$project/.pre-commit-hooks.yaml" | sort -u)
    cat > .pre-commit-config.yaml << YAML
repos:
  - repo: local
    hooks: [{id: swarm-plan, name: swarm-plan, language: system, require_serial: true, always_run: true, verbose: true, entry: $entry}]
YAML
    "$tools/pre-commit" install > /dev/null
    echo "read me" > readme.txt
    git add . && git commit --quiet -m text > "$work/out" 2>&1 || { cat "$work/out"; echo "the hook wants a stack" >&2; exit 1; }
    echo 'services: {web: {image: "nginx:1.27", configs: [{source: site, target: /s}]}}
configs: {site: {file: site.conf}}' > stack.yml
    echo "$bad" > old.stack.yml && echo one > site.conf
    git add stack.yml site.conf && git commit --quiet -m good > "$work/out" 2>&1 || { cat "$work/out"; echo "the hook looks at other stacks" >&2; exit 1; }
    echo two > site.conf && git commit --quiet -am config > "$work/out" 2>&1
    grep -q 'site' "$work/out" || { cat "$work/out"; echo "the hook overlooks a config's file" >&2; exit 1; }
    sed -i 's/nginx/ngi nx/' stack.yml && git commit --quiet --no-verify -am broken && echo '# Reviewed.' >> stack.yml
    git commit --quiet -am comment > "$work/out" 2>&1 || { cat "$work/out"; echo "the hook blocks for an old error" >&2; exit 1; }
    if "$tools/pre-commit" run --all-files > "$work/out" 2>&1; then echo "--all-files passes an old error" >&2; exit 1; fi
    "$tools/pre-commit" run --from-ref HEAD~1 --to-ref HEAD > "$work/out" 2>&1 || { cat "$work/out"; exit 1; }
    git rm --quiet site.conf && sed -i 's/ngi nx/nginx/' stack.yml && git commit --quiet --no-verify -am removed
    if "$tools/pre-commit" run --from-ref HEAD~1 --to-ref HEAD > "$work/out" 2>&1; then echo "--from-ref overlooks a removed file" >&2; exit 1; fi
    cd "$work/repository"
    echo "pre-commit: the stacks that a commit touches are checked, and no other"

    echo "$bad" > stack.yml
    swarm-plan check --format junit > report.xml || [ $? -eq 1 ]
    "$tools/python" -c '
import sys, junitparser, xml.etree.ElementTree as tree
report = junitparser.JUnitXml.fromfile("report.xml")
assert (report.tests, report.failures) == (2, 2), (report.tests, report.failures)
assert [case.result[0].type for suite in report for case in suite] == ["error"] * 2
'
    swarm-plan check --format checkstyle > report.xml || [ $? -eq 1 ]
    "$tools/python" -c '
import xml.etree.ElementTree as tree
errors = tree.parse("report.xml").findall("./file[@name=\"stack.yml\"]/error")
assert {error.get("source") for error in errors} == {"swarm-plan.unknown-key", "swarm-plan.undefined-network"}, errors
'
    echo "JUnit and Checkstyle: read by other programs"
    swarm-plan check --format sarif > report.sarif || [ $? -eq 1 ]
    # The published schema has a pattern that is only valid in Python's regex syntax.
    "$tools/check-jsonschema" --regex-variant python \
        --schemafile "$project/fixtures/output/sarif-2.1.0.schema.json" report.sarif
    "$tools/sarif" summary report.sarif > summary
    grep -q '^error: 2$' summary || { cat summary; echo "another reader counts other findings" >&2; exit 1; }
    echo "SARIF: valid by the published schema, and read by another program"
    "$tools/check-jsonschema" --builtin-schema vendor.github-actions "$project/action.yml"
    "$tools/check-jsonschema" --builtin-schema vendor.github-workflows "$project"/.github/workflows/*.yml
    "$tools/check-jsonschema" --builtin-schema vendor.gitlab-ci "$project/.gitlab/swarm-plan.yml"
    "$tools/pre-commit" validate-manifest "$project/.pre-commit-hooks.yaml"
fi
