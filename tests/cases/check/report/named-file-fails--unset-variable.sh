# A file that fails only if it is named says why.
. "$LIB/lib.sh"
echo 'services: {web: {image: "example/web:${TAG}"}}' | put stack.yml
run check .; exits 0
run check stack.yml; exits 1; says 'No deploy command uses this file, so only the variables of this shell are used'
run check --strict; exits 1; lacks 'No deploy command uses'
