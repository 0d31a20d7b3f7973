# An unknown program gets the file through a copy, its directory or `xargs`. Only the run of a deploy counts.
. "$LIB/lib.sh"
printf 'services:\n  web:\n    image: example/web:1.4\n    sidecars: [metrics]\n' > stack.yml
steps() { { printf 'on: push\njobs:\n  deploy:\n    steps:\n'; printf '      - run: %s\n' "$@"; } | put .github/workflows/deploy.yml; }
deploy='docker stack deploy -c stack.yml shop'
steps 'cp stack.yml out.yml' 'mold out.yml' "${deploy/stack.yml/out.yml}"; run check; exits 0; says mold
steps 'mold --write .' "$deploy"; run check; exits 0; says mold
steps 'ls stack.yml | xargs mold' "$deploy"; run check; exits 0; says mold
steps 'mold stack.yml'; run check; exits 1
steps 'pip install .' 'ls stack.yml | xargs yamllint' "$deploy"; run check; exits 1
