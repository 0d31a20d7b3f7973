# Joining two merge keys keeps the comments of both, with either line ending.
. "$LIB/lib.sh"
for ending in '' '\r'; do
    sed "s/\$/$ending/" > stack.yml <<'END'
x-image: &image {image: "example/web:1.4"}
x-user: &user {user: shop}
services:
  web:
    <<: *image  # The release
    <<: *user  # Never root
END
    run check --fix; exits 0
    grep -qF '<<: [*user, *image]  # The release' stack.yml || fail 'nothing was fixed'
    grep -q '^    # Never root' stack.yml || fail 'a comment is gone'
done
