# Conflict markers are one error that names the merge.
. "$LIB/lib.sh"
put stack.yml <<'END'
services:
  web:
<<<<<<< HEAD
    image: example/web:1.0
=======
    image: example/web:2.0
>>>>>>> other
END
run check stack.yml --format json; exits 1
holds 'len(errors) == 1 and "unresolved merge" in errors[0]["message"] and errors[0]["range"]["start"]["line"] == 3'
