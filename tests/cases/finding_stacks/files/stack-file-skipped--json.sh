# A stack file can be written as JSON, and its mistakes are reported.
. "$LIB/lib.sh"
echo '{"services": {"web": {"image": "example/web:1.4", "deploy": {"replcas": 2}}}}' > stack.yml
commit
run check; exits 1; says 'replcas'
