# aa80f28c saved these changes without masking the URL. Only the real values decide whether they still match.
. "$LIB/lib.sh"
check_after() {
    cp "$(dirname "$0")"/*.{json,yml} .
    sed -i "$1" "$2"
    attempt diff -s shop old.yml stack.yml --check changes.json; lacks flurb
}
check_after '1i # A comment moves every line.' stack.yml; exits 0
check_after 's/"environment /"variable /; s/"note": null/"note": "other words", "added": 1/' changes.json; exits 0
check_after 's/example.app:3/*******\/app:3/' changes.json; exits 0

check_after 's/Flurb7/Flurb8/' stack.yml; exits 1
check_after 's/"\* /"5 /' stack.yml; exits 1
check_after 's/@db/@pg/' stack.yml; exits 1
check_after 's/"steps"/"stops"/' changes.json; exits 2
