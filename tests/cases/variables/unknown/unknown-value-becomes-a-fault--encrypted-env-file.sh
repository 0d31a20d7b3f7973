# The env file is encrypted with SOPS and has no `$` at all. No finding may quote a `${NAME}` that nobody wrote.
. "$LIB/lib.sh"
put stack.yml <<'END'
services:
  web:
    image: example/web:1.4
    env_file: [web.enc.env]
    deploy: {mode: global}
END
put web.enc.env <<'END'
SHOP_MODE=ENC[AES256_GCM,data:cXFx,iv:AAAAAAAAAAAAAAAAAAAAAA==,tag:BBBBBBBBBBBBBBBBBBBBBB==,type:str]
SHOP_REGION=ENC[AES256_GCM,data:d3d3,iv:AAAAAAAAAAAAAAAAAAAAAA==,tag:BBBBBBBBBBBBBBBBBBBBBB==,type:str]
sops_lastmodified=2026-03-01T10:00:00Z
sops_mac=ENC[AES256_GCM,data:ZWVl,iv:AAAAAAAAAAAAAAAAAAAAAA==,tag:BBBBBBBBBBBBBBBBBBBBBB==,type:str]
sops_version=3.9.0
END
commit
run check --format json
holds 'not any("${SHOP_" in it["message"] for it in findings)'
checked stack.yml
