# A string in the place of a mapping is no slip if no repair makes it valid.
. "$LIB/lib.sh"
printf '%s\n' 'services:' '  web:' '    image: example/web:1.4' '    deploy:' '      as usual' > stack.yml
run check stack.yml --format json; exits 1
says 'must be a mapping'; lacks 'colon|dash'
holds '[it["fix"] for it in errors] == [None]'
