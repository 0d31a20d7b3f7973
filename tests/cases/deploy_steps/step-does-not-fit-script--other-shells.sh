# An assignment of PowerShell or Make also leaves the steps to `--script`.
. "$LIB/lib.sh"
put stack.yml <<'END'
services:
  store: {image: 'example/store:1.1'}
  api: {image: 'example/api:1.1', depends_on: [store], environment: {MODE: "${MODE:-test}"}}
END
commit
for script in Makefile deploy.ps1; do
    git checkout -q stack.yml
    rm -f Makefile
    if [ "$script" = Makefile ]; then
        printf 'deploy:\n\tMODE=live docker stack deploy -c stack.yml shop\n' > Makefile
    else
        printf '%s\n' "\$env:MODE = 'live'" 'docker stack deploy -c stack.yml shop' > deploy.ps1
    fi
    commit
    sed -i 's/:1\.1/:1.2/' stack.yml
    run diff HEAD --show steps
    says "$script can set MODE.* --script.* 1\. deploy store 2\. deploy api"; lacks 'only store shop'
done
