"""This action waits for the tasks from version 2 on, which never ends for a task that exits."""
from mocks import put, run

WORKFLOW = """
on: push
jobs:
  deploy:
    runs-on: ubuntu-latest
    steps:
      - uses: serversideup/github-action-docker-swarm-deploy@VERSION
        with: {stack_name: shop, docker_compose_file_path: "-c live.yml"}
"""
put("live.yml", "services: {migrate: {image: 'example/migrate:1.4', deploy: {restart_policy: {condition: none}}}}\n")
put(".github/workflows/deploy.yml", WORKFLOW.replace("VERSION", "v3"))
run("check -v").says("live.yml").says("deploy-waits-for-one-shot")
put(".github/workflows/deploy.yml", WORKFLOW.replace("VERSION", "v1"))
run("check -v").says("live.yml").lacks("deploy-waits-for-one-shot")
