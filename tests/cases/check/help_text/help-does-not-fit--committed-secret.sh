# A real secret needs a new value, with a note if that can lock a service out of its data. A placeholder does not.
. "$LIB/lib.sh"
put stack.yml <<'END'
services:
  db:
    image: postgres:17.5
    environment: {POSTGRES_PASSWORD: Kx9-vTq27LmW}
  web:
    image: example/web:1.4
    environment:
      ENCRYPTION_KEY: q7Lm2VxT9bRw4Zk8Hn3D
      SMTP_PASSWORD: your-password-here
END
run check stack.yml --select secret-in-environment --format json
holds '["new one" in it["help"] for it in findings] == [True, True, False]'
holds '"in the database too" in str(findings[0]["notes"]) and "encrypted" in str(findings[1]["notes"])'
holds '"{SMTP_PASSWORD:?}" in findings[2]["help"]'

# SOPS lets a file of secrets stay in Git.
printf 'services:\n  web:\n    image: example/web:1.4\n    env_file: web.env\n' > stack.yml
printf 'API_TOKEN=ENC[AES256_GCM,data:AAAA,type:str]\nSMTP_PASSWORD=Kx9-vTq27LmW\nsops_version=3.9.0\n' > web.env
run check stack.yml; says 'encrypt this value with SOPS'; lacks 'out of Git'
