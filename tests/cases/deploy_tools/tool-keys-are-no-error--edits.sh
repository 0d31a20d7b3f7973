# With doco-cd, an edit of an inline value or of `security_opt` restarts the service.
. "$LIB/lib.sh"
printf 'name: shop\nswarm: {enabled: true}\ncompose_files: [stack.yml]\nenvironment: {MAIL_LOGIN: shop}\n' > .doco-cd.yml
put stack.yml <<'END'
services:
  api:
    image: example/api:1.4
    security_opt: ["no-new-privileges:false"]
    secrets: [mail_login]
    configs: [settings]
  web: {image: "example/web:1.4"}
secrets:
  mail_login: {environment: MAIL_LOGIN}
configs:
  settings: {content: "level=warn"}
END
commit
restarts_api() {
    git checkout -q .
    sed -i "$1" "$2"
    run diff HEAD; exits 0; says 'api will restart'; lacks 'web'
}
run diff HEAD; verdict ✓
restarts_api s/warn/debug/ stack.yml
restarts_api 's/LOGIN: shop/LOGIN: store/' .doco-cd.yml
restarts_api s/:false/:true/ stack.yml

# No version applies a named AppArmor profile, or takes a secret from `content`.
sed -i 's/no-new-privileges:true/apparmor=shop/' stack.yml
run check --show info; says security_opt
sed -i 's/{environment: MAIL_LOGIN}/{content: shop}/' stack.yml
run check; exits 1; says content
