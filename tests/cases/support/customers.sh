# A repository that deploys one stack file for each of many customers.
. "$LIB/lib.sh"

# customers NUMBER: writes the stack, and the env files from `customers/shop0001.env` on.
customers() {
    put stack.yml <<'END'
services:
  site:
    image: example/site:${TAG}
    deploy:
      replicas: ${REPLICAS}
END
    mkdir -p customers
    for name in $(seq -f 'shop%04g' "$1"); do printf 'TAG=1.4\nREPLICAS=2\n' > "customers/$name.env"; done
}

# sourcing_script < LINES: writes a script that loads the env file of the customer `$1`, and then runs these lines.
sourcing_script() {
    put deploy.sh <<'END'
#!/bin/bash
set -a
. "customers/$1.env"
set +a
END
    cat >> deploy.sh
}
