# Each slip of a large file is named, even if one mapping is too large to be parsed for every repair.
. "$LIB/lib.sh"
{
    printf 'services:\n    web:\n        image: example/web:1.4\n        environment:\n'
    seq 6000 | sed -E 's/.*/            SETTING_&: value/; 1000~1000s/: /=/'
} > stack.yml
run check stack.yml --format json; exits 1
holds '[it["range"]["start"]["line"] for it in errors] == list(range(1004, 7000, 1000))'
holds 'all("colon instead of" in it["message"] for it in errors)'
