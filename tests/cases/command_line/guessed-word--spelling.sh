# A misspelling or a part of a name gets a suggestion. A few common letters do not.
. "$LIB/lib.sh"
attempt check --formt json; says "'--format'"
run check --unsafe; says "'--unsafe-fixes'"
run chekc; says "'check'"; lacks schema
run completion; says "'completions'"
attempt plan --since main; exits 2; lacks 'tip|--strict'
attempt check --stat; exits 2; lacks 'tip|--stack'
