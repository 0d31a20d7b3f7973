# `plan` knows that one zone or host takes the quorum with it, and so does `nodes check`.
. "$LIB/lib.sh"
echo 'services: {web: {image: "example/web:1.2", ports: ["443:8443"]}}' > stack.yml
for key in zone host; do
    for last in b c; do
        put nodes.yml <<END
managers: {m1: {$key: a}, m2: {$key: a}, m3: {$key: b}}
workers: {w1: {$key: $last}}
END
        run plan; says "$key (a: if it fails, the managers will have no quorum|.a., so they will lose their quorum)"; once "if it fails"
        run nodes check; exits 0; says '2 of 3 managers'; says '(✓ 1 info-level finding|! 1 warning) in nodes.yml'
    done
done
