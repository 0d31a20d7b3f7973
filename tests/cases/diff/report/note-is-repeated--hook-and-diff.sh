# The error comes first, and one note has the comments for all findings.
. "$LIB/wiki.sh"
sed -i 's/16/17/; s/wiki/docs/' prod.env
sed -i 's/DB_HOST: db/&, DB_PASSWORD: Xk29fjq0Zr81LmA/' stack.yml
hook stack.yml prod.env; says '^error'; once 'This assumes that'
for command in 'check --new' 'diff HEAD'; do
    run "${command% *}" "${command#* }"
    once 'image-major-jump: 17'
done
