# A long option with one hyphen is quoted whole, and an unknown subcommand gets the valid ones.
. "$LIB/lib.sh"
attempt check -fix; exits 2; says "argument '-fix'"; says 'write .--fix.'
attempt plan -format=json; exits 2; says 'write .--format.'
attempt nodes export -update; exits 2; says 'write .--update.'
attempt check -z; exits 2; says "argument '-z'"; lacks 'two hyphens'
attempt nodes ls; exits 2; says 'nodes export. or .swarm-plan nodes check'
