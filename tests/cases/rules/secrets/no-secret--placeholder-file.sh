# The tracked file holds only a placeholder, so no secret has leaked and none needs to be replaced.
. "$LIB/lib.sh"
put stack.yml <<'END'
services:
  web:
    image: example/web:1.4
    secrets: [api_key]
secrets:
  api_key:
    file: ./api_key
END
put api_key <<'END'
<paste your key here>
END
put deploy.sh <<'END'
docker stack deploy -c stack.yml shop
END
commit
run check --format json
holds 'not errors'

for content in 'REPLACE_ME\r\n' '# Put your token here\n'; do
    printf %b "$content" > api_key
    run check; lacks secret-file-tracked
done
for content in changeme '<paste your key here>\nword17x' '<key>word</key>' '["word"]' 'word17x # replace me'; do
    printf %b "$content" > api_key
    run check; says secret-file-tracked
done
