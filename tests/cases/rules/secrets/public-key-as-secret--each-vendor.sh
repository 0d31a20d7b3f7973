# Keys for browsers are no secrets, but the private keys of the same vendors are.
. "$LIB/lib.sh"
key=T4nWq8Ld2KxV7bRz5MhY9cJe3GuP6aFs1DkN0vXi8oB
stack() {
    put stack.yml <<END
services:
  web:
    image: example/web:1.4
    environment:
      SUPABASE_API_KEY: $1_${key:0:31}
      MAPBOX_TOKEN: $2.eyJ$key.${key:0:22}
      POSTHOG_API_KEY: $3_$key
END
}
stack sb_publishable pk phc
run check --format json; checked stack.yml; holds 'not errors + warnings'
stack sb_secret sk phx
run check --format json; holds 'len(errors) == 3'
