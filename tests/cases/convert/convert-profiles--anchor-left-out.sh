# A service that is left out takes its secret along, and its anchors stay usable.
. "$LIB/convert.sh"
put compose.yml <<'END'
services:
  debug: &app
    image: example/app:1.0
    profiles: [debug]
    environment: &env {LEVEL: "1"}
    secrets: [token]
  web:
    image: example/app:1.0
    environment: *env
secrets:
  token: {file: ./absent.txt}
END
converts 0; says 'debug'
sends web "env == {'LEVEL': '1'} and list(report['services']) == ['web'] and not report['secrets']"
refuses 'no service has the profile `debg`' --force --profile debg
