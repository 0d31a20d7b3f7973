# Hooks for https://pre-commit.com. Both always run, because pre-commit does not pass deleted files.
- id: swarm-plan
  name: swarm-plan
  description: Check the Docker Swarm stacks that a commit changes.
  entry: swarm-plan check --new --changed
  language: python
  stages: [pre-commit, pre-merge-commit, pre-push, manual]
  minimum_pre_commit_version: "3.2.0"
  always_run: true
  # A run gets as many files as fit on a command line, so that a stack is rarely checked twice.
  require_serial: true
  # Without this, pre-commit hides the warnings of a hook that passes.
  verbose: true
- id: swarm-plan-system
  name: swarm-plan
  description: Check the Docker Swarm stacks that a commit changes, with the installed program.
  entry: swarm-plan check --new --changed
  language: system
  stages: [pre-commit, pre-merge-commit, pre-push, manual]
  minimum_pre_commit_version: "3.2.0"
  always_run: true
  require_serial: true
  verbose: true
