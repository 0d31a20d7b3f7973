# That a script copies the stack file to a server does not show that the server has other files.
. "$LIB/lib.sh"
put stack.yml <<'END'
services:
  web:
    image: registry.example.org/shop/web:1.4
END
put deploy.sh <<'END'
scp stack.yml deploy@swarm.example.org:/srv/shop/
ssh deploy@swarm.example.org 'cd /srv/shop && docker stack deploy -c stack.yml shop'
END
commit
printf '    configs: [site]\nconfigs:\n  site: {file: ./site.conf}\n' >> stack.yml
hook stack.yml; exits 1; says 'site.conf. does not exist'
run diff HEAD; verdict ✗

# A file that Git ignores stays unknown.
echo site.conf > .gitignore
hook stack.yml; exits 0; says 'Not checked.*site\.conf'

# If the server already has one file of its own, it may have a second. That excuses no other mistake.
rm .gitignore
commit
echo '  mail: {file: ./mail.conf}' >> stack.yml
sed -i 's/\[site]/[site, mail]/' stack.yml
hook stack.yml; exits 0; says 'Not checked.*mail\.conf'
sed -i 's/mail]/mail, proxy]/' stack.yml
hook stack.yml; exits 1; says undefined-config; lacks missing-file
