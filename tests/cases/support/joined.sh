# A stack whose script joins `common.yml` and `stack.yml` into one text.
. "$LIB/lib.sh"

put common.yml <<'END'
x-policy: &policy
  restart_policy: {condition: any}
END
put stack.yml <<'END'
services:
  web:
    image: example/web:1.4
    deploy:
      <<: *policy
END

# deploys_with COMMANDS: writes the deploy script.
deploys_with() { printf '#!/bin/bash\n%s\n' "$1" > deploy.sh; }
deploys_with 'docker stack deploy -c <(cat common.yml stack.yml) shop'

# only_error FILE LINE TEXT: `check` has one error, at this place and with this text in its message.
only_error() {
    run check --format short
    [ "$(grep -c ': error' <<< "$out")" = 1 ] || fail "there is not exactly one error"
    says "$1:$2:[0-9]+: error[^:]*: [^:]*$3"
}
