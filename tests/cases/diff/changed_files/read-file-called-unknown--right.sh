# A template is not read, so its edit is named, and gets no tick.
. "$LIB/lib.sh"
. "$LIB/two_stacks.sh"
mount_routes
site wiki outer
commit
sed -i 's/^    staff:/{{ if env "LOGIN" }}\n&/; s/^    zip:/{{ end }}\n&/' routes/main.yml
run diff HEAD
verdict not ✓; says 'main\.yml'
