# Every visitor gets the key of Supabase that has the role `anon`.
. "$LIB/lib.sh"
part() { printf %s "$1" | base64 | tr -d '=\n' | tr '+/' '-_'; }
token=$(part '{"alg":"HS256","typ":"JWT"}').$(part '{"iss":"supabase","role":"anon","exp":1900000000}').$(part 'a made-up signature, 32 bytes ok')
put stack.yml <<END
services:
  web:
    image: example/web:1.4
    environment:
      VITE_SUPABASE_KEY: $token
END
put deploy.sh <<'END'
docker stack deploy -c stack.yml shop
END
run check; verdict ✓
