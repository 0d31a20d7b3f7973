# A token in a format that its issuer documents is reported and hidden, also under a harmless name.
. "$LIB/lib.sh"
# digits ALPHABET COUNT
digits() { "${PYTHON:-python3}" -c "import random; print(''.join(random.Random($2).choices('$1', k=$2)))"; }
hex() { digits 0123456789abcdef "$1"; }
mixed() { digits 23456789abcdefghkmnpqrstABCDEFGHKMNPQRST "$1"; }
for token in \
    "glrtr-$(mixed 20)" \
    "ghs_4711_eyJ$(mixed 33).eyJ$(mixed 200).$(mixed 86)" \
    "HRKU-$(hex 8)-$(hex 4)-4$(hex 3)-a$(hex 3)-$(hex 12)" \
    "nfu_$(mixed 36)" \
    "pypi-$(mixed 120)" \
    "bkua_$(mixed 3).$(hex 40)" \
    "CCIPRJ_$(mixed 22)_$(hex 40)" \
    "AGE-SECRET-KEY-PQ-1$(digits 023456789ACDEFGHJKLMNPQRS 58)" \
    "hvb.$(mixed 24)" \
    "$(mixed 76)AZDO$(mixed 4)"
do
    echo "services: {web: {image: 'example/web:1.0', environment: {SETTING: '$token'}}}" > stack.yml
    run check; exits 1; says secret-in-environment; lacks "${token: -12}"
done
