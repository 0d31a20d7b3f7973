# What Compose refuses gets a message with its place, and no file.
. "$LIB/convert.sh"
refuses 'no compose\.yaml'
try() { printf "services:\n  web:\n    image: example/web:1.0\n    $1\n" > compose.yml; refuses "$2"; }
try 'ports: [80' 'compose\.yml:[45]:'
try 'imgae: x' 'compose\.yml:4:5: .*`imgae`'
try 'image: x' 'compose\.yml:4:5: .*twice'
try 'user: ${WHO:?}' 'compose\.yml:4:11: .*`WHO`'
try 'user: ${WHO:x}' 'compose\.yml:4:11: .*invalid'
try 'extends: web' 'compose\.yml:4:5: .*cycle'
try 'extends: {file: absent.yml, service: a}' 'compose\.yml:4:21: cannot read absent\.yml'
try 'depends_on: [db]' 'compose\.yml:4:18: `db`'
try 'depends_on: [web]' 'compose\.yml:4:18: .*cycle'
try 'networks: [back]' 'compose\.yml:4:16: .*`back`'
try 'volumes: ["data:/data"]' 'compose\.yml:4:15: .*`data`'
try 'secrets: [key]' 'compose\.yml:4:15: .*`key`'
try 'env_file: absent.env' 'compose\.yml:4:15: cannot read absent\.env'
try 'ports: 80' 'compose\.yml:4:12: .*list'
try 'shm_size: much' 'compose\.yml:4:15: .*size'
try 'profiles: [rare]' 'no service to deploy'
echo 'PASSWORD="marzipan' > open.env; try 'env_file: open.env' 'open\.env:1:1: .*quote'; lacks marzipan
: > compose.yml; refuses 'compose\.yml:1:1'
echo 'include: [b.yml]' > compose.yml; echo 'include: [compose.yml]' > b.yml
refuses 'b\.yml:1:11: .*compose\.yml includes b\.yml includes compose\.yml'
