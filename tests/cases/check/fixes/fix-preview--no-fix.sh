# `--diff` prints no findings, so it must say why it fails.
. "$LIB/lib.sh"
printf 'services:\n  web:\n    image: example/web:1.4\n' > stack.yml
run check --diff stack.yml; exits 0; lacks remain
echo '    ports: [{target: http}]' >> stack.yml
run check --diff stack.yml; exits 1; says 'would fix nothing; errors remain'
