# A workflow that deploys nothing builds the image, under a name with variables. Another image of that registry is not ours.
. "$LIB/lib.sh"
put main.py <<< 'import os; key = os.environ["API_KEY"]; key = open(key).read() if key.startswith("/run/secrets/") else key'
put .github/workflows/build.yml <<'END'
on: push
env: {IMAGE: "registry.example.org/${{ github.repository }}"}
jobs:
  build:
    runs-on: ubuntu-latest
    steps:
      - {id: names, uses: docker/metadata-action@v5, with: {images: "${{ env.IMAGE }}"}}
      - {uses: docker/build-push-action@v6, with: {tags: "${{ steps.names.outputs.tags }}"}}
END
put stack.yml <<'END'
services:
  api: {image: "registry.example.org/team/shop:${TAG}", environment: [API_KEY=/run/secrets/key], secrets: [key]}
  tool: {image: registry.example.org/other/tool:1.0, environment: [TOOL_TOKEN=/run/secrets/key], secrets: [key]}
secrets:
  key: {external: true}
END
echo 'docker stack deploy -c stack.yml shop' | put deploy.sh
commit
run check --format json
holds '[it["message"].split("`")[1] for it in errors + warnings if it["rule"] == "secret-path-as-value"] == ["TOOL_TOKEN"]'
