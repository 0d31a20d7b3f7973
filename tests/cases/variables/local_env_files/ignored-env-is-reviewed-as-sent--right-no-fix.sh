# A misread line of an ignored file is reported once, and no fix edits a file that Git cannot restore.
. "$LIB/lib.sh"
put stack.yml <<< 'services: {api: {image: "example/api:1.4", environment: {LEVEL: "${LEVEL:-notice}"}}}'
printf 'set -a; . ./.env\ndocker stack deploy -c stack.yml shop\n' > deploy.sh
echo .env > .gitignore
echo 'LEVEL=far north' > .env
commit
run check --strict; says env-line-misread; lacks 'dotenv-not-loaded|--fix'
run check --strict --fix --unsafe-fixes
grep -qx 'LEVEL=far north' .env || fail 'edits the ignored file'
