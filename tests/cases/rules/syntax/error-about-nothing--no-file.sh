# A misspelled `file` is one mistake, and a missing or empty one is not a directory.
. "$LIB/lib.sh"
for definition in '{flie: key.txt}' '{environment: KEY}' '{}' '{file: ""}' '{file: [a]}' './key.txt'; do
    printf 'services:\n  web: {image: example/web:1.4, secrets: [key]}\nsecrets:\n  key: %s\n' "$definition" | put stack.yml
    run check stack.yml --format json; exits 1
    holds 'len(errors) == 1 and "directory" not in errors[0]["message"]'
done
# No error quotes an empty name.
for service in '{image: a/b:1, secrets: [{target: key}]}' '{image: a/b:1, env_file: ""}' '{image: [a]}'; do
    echo "services: {web: $service}" | put stack.yml
    run check stack.yml --format json; exits 1
    holds 'len(errors) == 1 and "``" not in errors[0]["message"]'
done
