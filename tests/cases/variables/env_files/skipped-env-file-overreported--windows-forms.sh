# Windows scripts have several ways to load an env file.
. "$LIB/lib.sh"
echo 'services: {web: {image: "example/web:1.4", environment: {DB_HOST: "${DB_HOST}"}}}' > stack.yml
echo DB_HOST=db.example.org > live.env
deploy='docker stack deploy -c stack.yml shop'
echo "set -a; . ./live.env; $deploy" > deploy.sh
check_with() { printf '%s\n' "$2" "$deploy" > "$1"; run check; rm "$1"; }

check_with deploy.ps1 'Get-Content live.env | ForEach-Object { $k, $v = $_.Split("="); Set-Item -Path "Env:$k" -Value $v }'
lacks variable-not-passed
check_with deploy.ps1 'gc live.env | % { if ($_ -match "(.*)=(.*)") { [System.Environment]::SetEnvironmentVariable($matches[1], $matches[2]) } }'
lacks variable-not-passed
check_with deploy.bat 'for /f "tokens=1,* delims==" %%a in (live.env) do set %%a=%%b'; lacks variable-not-passed
check_with deploy.bat 'for /f %%a in (live.env) do set %%a'; lacks variable-not-passed
check_with deploy.ps1 '[Environment]::SetEnvironmentVariable("OTHER", "1")'; says variable-not-passed
