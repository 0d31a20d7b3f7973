# Docker reads an env file of any length. The limit of 100,000 lines is ours.
. "$LIB/lib.sh"
echo 'services: {web: {image: "example/web:1.4", env_file: web.env}}' > stack.yml
seq -f '# %g' 100001 > web.env
run check stack.yml; exits 1; says 'error.*too large for swarm-plan'; lacks 'Docker (will|might) reject|create the file'
rm web.env
run check stack.yml; exits 1; says 'Docker will reject'
