# A dash in the message stops the deploy exactly if no value of a variable can make the image valid.
. "$LIB/lib.sh"
image() { printf 'services:\n  web:\n    image: %s\n' "$1" > stack.yml; }
image example/web:1.4
commit
for name in example "\${REGISTRY}" "\${REGISTRY:-example}"; do
    for message in 'missing - ask the team' 'pass --tag'; do
        image "$name/web:\${TAG:?$message}"
        run diff HEAD; verdict ✗; says 'Docker will reject'
    done
    image "$name/web:\${TAG:?a-b}"
    run diff HEAD; verdict '!'; lacks image-reference-invalid
done
