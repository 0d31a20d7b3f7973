# An error comes before a warning, even if the warning is about lost data.
. "$LIB/lib.sh"
put stack.yml <<'END'
services:
  db:
    image: postgres:16
    environment: {POSTGRES_PASSWORD: Kx9-vTq27Lm4}
END
run check; exits 1; says '^error: .*secret-in-environment.*warning: .*data-outside-volume'
