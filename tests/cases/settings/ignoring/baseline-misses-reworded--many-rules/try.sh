# baseline.json was written by the release aa80f28c. It must keep matching when messages are reworded, so do not regenerate it.
. "$LIB/lib.sh"
cp "$(dirname "${BASH_SOURCE[0]}")"/{stack.yml,routes.yml,nodes.yml,baseline.json} .
run check stack.yml --format json; exits 1
holds 'len({it["rule"] for it in findings}) >= 18'
run check stack.yml --baseline baseline.json --format json; exits 0
holds 'not findings'
