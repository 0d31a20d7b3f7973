# A sample shows that each server has its own env file. It excuses no other name.
. "$LIB/lib.sh"
printf 'services:\n  web:\n    image: example/web:1.4\n    env_file: live.env\n' > stack.yml
echo MODE= > live.sample
commit
run check; exits 0; says 'Not checked.*live\.env'
sed -i s/live/life/ stack.yml
run check; exits 1
