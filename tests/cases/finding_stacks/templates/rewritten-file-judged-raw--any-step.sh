# Each script has a step that may complete the file. The refusal is a warning that names it.
. "$LIB/lib.sh"
printf 'services:\n  web:\n    image: example/web:1.4\n    sidecars: [metrics]\n' | put live/stack.yml
deploy='docker stack deploy -c live/stack.yml shop'
warns() { run check; exits 0; says "\`[^ ]*$1[^ ]*\` processes the file"; }
while read -r script; do
    echo "$script" | tee deploy.sh
    warns mold
done <<END
mold --file=live/stack.yml && $deploy
mold live/*.yml > /dev/null; $deploy
mold live; $deploy
file=live/stack.yml; sudo mold "\$file"; $deploy
if [ -n "\$FULL" ]; then mold live/stack.yml; fi; $deploy
cp live/stack.yml out.yml; mold out.yml; docker stack deploy -c out.yml shop
mold live/stack.yml > next.yml; mv next.yml live/stack.yml; $deploy
mold live/stack.yml -o out.yml; docker stack deploy -c out.yml shop
mold live/stack.yml out.yml; docker stack deploy -c out.yml shop
docker stack deploy -c <(mold live/stack.yml) shop
mold source.txt > live/stack.yml; $deploy
ssh manager 'mold live/stack.yml'; ssh manager '$deploy'
python3 mold.py live/stack.yml; $deploy
END
echo "cat more.yml >> live/stack.yml; $deploy" > deploy.sh
warns '>>'; rm deploy.sh
printf 'fill:\n\tmold live/stack.yml\nrelease: fill\n\t%s\n' "$deploy" > Makefile
warns mold; rm Makefile
put .github/workflows/release.yml <<END
jobs:
  release:
    steps:
      - uses: example/mold@v1
        with: {target: live/stack.yml}
      - run: $deploy
END
warns mold
