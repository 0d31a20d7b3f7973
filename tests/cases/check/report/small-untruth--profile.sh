# The name of a profile is not a secret.
. "$LIB/lib.sh"
printf 'services:\n  web:\n    image: example/web:1.4\n    environment: {shared_credential_profile: prod-eu1}\n' > stack.yml
run check stack.yml; exits 0; lacks secret
sed -i s/shared_credential_profile/profile_password/ stack.yml
run check stack.yml; exits 1; says secret-in-environment
