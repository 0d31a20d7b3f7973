# The help for a PowerShell script is in PowerShell, and following it removes the warning.
. "$LIB/lib.sh"
printf 'services:\n  web:\n    image: nginx:${TAG:-1.27}\n' > stack.yml
echo TAG=1.28 > .env
echo 'docker stack deploy -c stack.yml shop' > deploy.ps1
commit
run check; says 'switch -Regex -File .env'; lacks 'set -a'

put deploy.ps1 <<'END'
switch -Regex -File .env { '^(\w+)=(.*)' { Set-Item "env:$($Matches[1])" $Matches[2] } }
docker stack deploy -c stack.yml shop
END
run check --format json; holds 'report["stacks"] and not errors + warnings'
