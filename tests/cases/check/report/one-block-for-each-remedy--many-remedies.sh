# A rule with many different remedies shows a few in full, and counts the rest, unless Docker rejects the stack for them.
. "$LIB/lib.sh"
{ echo 'services:'
  for key in imagee portz volumez labelz networkz secretz configz; do
      echo "  $key: {image: example/web:1.0, $key: x}"
  done; } > stack.yml
run check; exits 1; lacks 'Not shown'; says 'did you mean `configs`'; says '✗ 7 errors'

keys=('privileged: true' 'shm_size: 1g' 'devices: [/dev/fuse]' 'security_opt: [no-new-privileges]' 'pid: host' 'network_mode: host'
    'ipc: host' 'userns_mode: host')
{ echo 'services:'
  for at in "${!keys[@]}"; do echo "  web$at: {image: example/web:1.0, ${keys[at]}}"; done; } > stack.yml
run check stack.yml; says 'Not shown: [0-9] warnings? from key-ignored \(add --show problems\)'
run check stack.yml -v; lacks 'Not shown'; says 'userns_mode'
run check stack.yml --show problems; lacks 'Not shown|info:'; says 'userns_mode'
