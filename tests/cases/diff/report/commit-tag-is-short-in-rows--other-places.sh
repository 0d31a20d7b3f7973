# The tag is also shortened if it is a default, if it comes from an env file, if the image has another name, and in a new
# service. `-v` keeps it whole, and so does a value that is no tag.
. "$LIB/lib.sh"
old=3f9c1b7a5d2e48c6a0b1d3e5f7a9c2e4b6d8f0a1 new=8e2d4c6b0a1f3e5d7c9b2a4f6e8d0c1b3a5f7e9d
printf 'set -a; . ./release.env\ndocker stack deploy -c stack.yml shop\n' > deploy.sh
echo "API_TAG=$old" > release.env
put stack.yml <<END
services:
  web: {image: "example/web:\${WEB_TAG:-$old}"}
  api: {image: "example/api:\${API_TAG}"}
  mailer: {image: "example/mailer:$old"}
END
commit
sed -i "s/$old/$new/; s|example/mailer|registry.example.org/mail|" stack.yml release.env
echo "  cron: {image: 'example/cron:$new'}" >> stack.yml
for format in human markdown html; do
    run diff HEAD --format $format; exits 0
    # A page also lists the images that were not looked up.
    out=${out%%<footer*}
    says "cron:${new:0:12}"; says "mail:${new:0:12}"; lacks "${old:0:13}|${new:0:13}"
done
run diff HEAD -v; says "$old"; says "$new"

commit
sed -i "s|  cron: {|&hostname: $old, |" stack.yml
run diff HEAD; says "hostname: $old"
