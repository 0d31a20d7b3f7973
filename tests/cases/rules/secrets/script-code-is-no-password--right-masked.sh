# An argument that might be a password gets no finding, but no report shows it, not even where the stack file repeats it.
. "$LIB/lib.sh"
printf '#!/bin/sh\nset_password wT7rk2Lq9ZpX4mVc\n' > start.sh
put stack.yml <<'END'
services:
  app:
    image: example/app:1.4
    container_name: wT7rk2Lq9ZpX4mVc
    configs: [start]
configs:
  start: {file: ./start.sh}
END
run check --show info stack.yml
says 'container_name: \*'; lacks 'wT7rk2Lq9ZpX4mVc|secret-in-config'
