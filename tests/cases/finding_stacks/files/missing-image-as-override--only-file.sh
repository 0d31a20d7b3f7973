# No other file has the service `wiki`, so its file is a stack without an image, and not an override.
. "$LIB/lib.sh"
echo 'services: {blog: {image: "example/blog:1.4", deploy: {mode: global}}}' | put apps/blog.yml
echo 'services: {wiki: {deploy: {mode: global}}}' | put apps/wiki.yml
commit
run check; exits 1; says 'apps/wiki.yml:1.*image-missing'
sed -i s/wiki/blog/ apps/wiki.yml
run check; exits 0; says 'an override file'
