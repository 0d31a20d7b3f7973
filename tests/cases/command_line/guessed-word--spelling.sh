# A misspelling or a part of a name gets a suggestion. A few common letters do not.
. "$LIB/lib.sh"
run check --formt json; says "'--format'"
run check --unsafe; says "'--unsafe-fixes'"
run chekc; says "'check'"; lacks schema
run completion; says "'completions'"
run plan --since main; exits 2; lacks 'tip|--strict'
run check --stat; exits 2; lacks 'tip|--stack'
