# The user of a URL has a shell's `${U:?}` and other text. Its password is still reported and hidden.
. "$LIB/lib.sh"
echo 'docker stack deploy -c stack.yml shop' > deploy.sh
printf 'services:\n  web:\n    image: example/web:1.0\n' > stack.yml
commit
for user in 'app_$${U:?}' '$${A:?}-$${B:?}' '$${A:?}%40srv'; do
    printf 'services:\n  web:\n    image: example/web:1.0\n    environment:\n      URL: postgres://%s:Hk3Lq9Zx7Vb2Np@db/x\n' "$user" > stack.yml
    run check; exits 1; lacks Hk3Lq9Zx7Vb2Np
    run diff HEAD; says 'URL'; lacks Hk3Lq9Zx7Vb2Np
done
