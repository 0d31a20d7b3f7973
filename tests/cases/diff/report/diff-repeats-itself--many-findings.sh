# Many findings with the same help share one block, which still names each of them.
. "$LIB/lib.sh"
echo 'docker stack deploy -c stack.yml shop' | put deploy.sh
echo 'services: {web: {image: "example/web:1.0", env_file: web.env}}' | put stack.yml
echo 'MODE=fast' | put web.env
commit
printf '%s_DELAY=5 # seconds\n' FIRST SECOND THIRD FOURTH FIFTH >> web.env
run diff main; verdict '! 5 warnings'
out=$(sed -n '/^warning/,$p' <<< "$out")
once 'help:'; says 'FIRST_DELAY.*SECOND_DELAY.*THIRD_DELAY.*FOURTH_DELAY.*web.env:6.*FIFTH_DELAY'
