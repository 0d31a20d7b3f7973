# A misspelling or a part of a name gets a suggestion. A few common letters do not.
. "$LIB/lib.sh"
attempt check --formt json; says "'--format'"
attempt check --unsafe; says "'--unsafe-fixes'"
attempt chekc; says "'check'"; lacks schema
attempt completion; says "'completions'"
attempt plan --since main; exits 2; lacks 'tip|--strict'
attempt check --stat; exits 2; lacks 'tip|--stack'
