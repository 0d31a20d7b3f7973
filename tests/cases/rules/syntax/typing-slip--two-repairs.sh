# Variables without dashes can be meant as a list or as a mapping. The error names both repairs, and makes neither.
. "$LIB/lib.sh"
put stack.yml <<'END'
services:
  web:
    image: example/web:1.4
    environment:
      MODE=live
      REGION=north
END
run check stack.yml --format json; exits 1
holds '[(it["range"]["start"]["line"], it["fix"]) for it in errors] == [(5, None)]'
says 'dash is missing'; says 'colon instead of'; says 'the same in the next line'
