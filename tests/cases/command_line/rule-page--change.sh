# The page of a rule about a change names the hook, which sends people there.
. "$LIB/lib.sh"
run rules image-major-jump; says 'the hook'
run rules data-left-behind; says 'the hook'
