# Two stack files name the same config file, so its old content is not known.
. "$LIB/wiki.sh"
sed s/1.28/1.29/ stack.yml > new.yml
PG=16 DOMAIN=wiki.example.org run diff -s wiki stack.yml new.yml; says 'Not checked: wiki_site .its content cannot be compared'; lacks 'Cannot compare'
