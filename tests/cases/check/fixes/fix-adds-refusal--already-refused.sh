# In a file that is refused anyway, a fix still must not add a reason.
. "$LIB/convert.sh"
printf 'services:\n  web:\n    image: example/web:1.0\n    profiles: [a]\n    restat: [once]\n' > compose.yml
run check -c compose.yml --fix --unsafe-fixes; has 'restat:' compose.yml; says 'not fixed'
