#!/bin/sh
# history.sh CASE FOLDER: makes the repository of a case in a new folder, with its history.
# Each line of CASE/commits is a commit: CASE/1/, CASE/2/ … hold its files, CASE/2.removed names what it removes.
set -eu
case=$(cd "$1" && pwd)
mkdir -p "$2"
cd "$2"
export GIT_CONFIG_GLOBAL=/dev/null GIT_CONFIG_NOSYSTEM=1
export GIT_AUTHOR_NAME=Example GIT_AUTHOR_EMAIL=dev@example.com
export GIT_COMMITTER_NAME=Example GIT_COMMITTER_EMAIL=dev@example.com
git init -q -b main .
n=0
while read -r message; do
  n=$((n + 1))
  if [ -d "$case/$n" ]; then cp -R "$case/$n/." .; fi
  if [ -f "$case/$n.removed" ]; then xargs git rm -q -- <"$case/$n.removed"; fi
  export GIT_AUTHOR_DATE="2026-01-0${n}T12:00:00Z" GIT_COMMITTER_DATE="2026-01-0${n}T12:00:00Z"
  git add -A
  git commit -q -m "$message"
done <"$case/commits"
