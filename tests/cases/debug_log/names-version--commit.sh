# The log names the same version and commit as `--version`.
. "$LIB/lib.sh"
run --version; says '^swarm-plan [0-9.]+ (\([0-9a-f]{8}\) )?$'
version=$stdout
SWARM_PLAN_LOG=debug run rules
[[ $out == *"debug: $version on "* ]] || fail "the log does not name $version"
