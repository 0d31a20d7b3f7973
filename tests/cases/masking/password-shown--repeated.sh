# A password is also masked where the stack repeats it under a harmless name.
. "$LIB/lib.sh"
printf 'services:\n  api:\n    image: example/api:1.0\n' > stack.yml
echo 'docker stack deploy -c stack.yml shop' > deploy.sh
commit
for password in flurbvostrik vostrik77 misty-vostrik-spruce 'Flurb)Vostrik' 'flurb vostrik'; do
    git checkout -q stack.yml
    cat >> stack.yml <<END
    environment: {DB_PASSWORD: "$password", SEED: "$password"}
    command: [serve, "$password"]
END
    run check; exits 1; lacks vostrik
    for format in human markdown json; do
        run diff HEAD --format $format; says SEED; lacks vostrik
    done
done
