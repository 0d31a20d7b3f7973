# A rule with many different remedies shows a few in full, and counts the rest.
. "$LIB/lib.sh"
{ echo 'services:'
  for key in imagee portz volumez labelz networkz secretz configz; do
      echo "  $key: {image: example/web:1.0, $key: x}"
  done; } > stack.yml
run check; exits 1; says 'Not shown: 1 error from unknown-key \(add --show problems\)'; says '✗ 7 errors'
run check -v; lacks 'Not shown'; says 'did you mean `configs`'
run check --show problems; lacks 'Not shown|info:'; says 'did you mean `configs`'
