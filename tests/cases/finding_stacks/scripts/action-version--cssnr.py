"""This action takes its `mode` in any letter case, and forwards the login by default after version 1.4.0."""
from mocks import put, run

WORKFLOW = """
on: push
jobs:
  deploy:
    runs-on: ubuntu-latest
    steps:
      - run: docker login registry.example.org
      - uses: cssnr/stack-deploy-action@VERSION
        with: {name: shop, file: live.yml, mode: Swarm}
"""
put("live.yml", "services: {web: {image: 'registry.example.org/shop:1.4'}}\n")
put(".github/workflows/deploy.yml", WORKFLOW.replace("VERSION", "v1.4.0"))
run("check").says("live.yml").says("registry-login-not-forwarded")
put(".github/workflows/deploy.yml", WORKFLOW.replace("VERSION", "master"))
run("check").says("live.yml").lacks("registry-login-not-forwarded")
