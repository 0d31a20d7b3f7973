# A job for GitLab CI that checks stack files and shows the findings in merge requests.
variables:
  # More arguments of `swarm-plan check`, such as paths or `--nodes nodes.yml`.
  SWARM_PLAN_ARGS: ""
  # The arguments of `swarm-plan diff`, which compares with the base, if they are not those above.
  SWARM_PLAN_DIFF_ARGS: ""
  # "true" reports and fails only for the findings that the change adds.
  SWARM_PLAN_ONLY_NEW: "false"
  # The names of the variables of the stack, separated by spaces. swarm-plan sees no other variables of the job.
  SWARM_PLAN_VARIABLES: ""
  # "true" checks the images in their registries, as with `--images`. The settings cannot change this.
  SWARM_PLAN_CHECK_IMAGES: "false"
  # An image that has Git, and either `swarm-plan` or the tools for the command below.
  SWARM_PLAN_IMAGE: rust:1
  # The command that installs swarm-plan if the image lacks it. For a published release and an image with
  # Python, use: pip install swarm-plan==0.1.0
  SWARM_PLAN_INSTALL: cargo install --quiet --locked --root .swarm-plan --git https://github.com/OWNER/swarm-plan --tag v0.1.0 swarm-plan

# The job has no `rules`, so it joins the pipelines that the project already has. A rule without `if` would
# also match merge request events, and start a second pipeline. If the project has a job for merge requests, it needs
# `workflow:rules` that allow them. Otherwise their pipeline lacks this job, and a failed check doesn't block the merge.
swarm-plan:
  # GitLab starts no pipeline for a job in `.pre` alone. If your `stages` lack `test`, name another one.
  stage: test
  needs: []
  # The defaults of the project are for its own jobs.
  services: []
  after_script: []
  image:
    name: $SWARM_PLAN_IMAGE
    entrypoint: [""]
  cache:
    key: swarm-plan-v0.1.0
    paths: [.swarm-plan]
    when: always
  before_script:
    - export PATH="$PATH:$PWD/.swarm-plan/bin"
    - |
      # Two commits of swarm-plan can have one version, so the cache holds only for the same command.
      [ "$(cat .swarm-plan/command 2> /dev/null)" = "${SWARM_PLAN_INSTALL:-}" ] || rm -rf .swarm-plan
      if ! command -v swarm-plan; then
        $SWARM_PLAN_INSTALL
        [ ! -d .swarm-plan ] || printf %s "$SWARM_PLAN_INSTALL" > .swarm-plan/command
      fi
    - |
      # Runs swarm-plan without the tokens of the job, which a merge request could put into a stack file.
      isolated() {
        set -- swarm-plan "$@"
        for _name in PATH HOME CI_PROJECT_DIR DOCKER_HOST DOCKER_CONTEXT DOCKER_CONFIG DOCKER_CERT_PATH \
          DOCKER_TLS_VERIFY SSH_AUTH_SOCK SSL_CERT_FILE SSL_CERT_DIR HTTP_PROXY HTTPS_PROXY NO_PROXY \
          http_proxy https_proxy no_proxy SWARM_PLAN_LOG $SWARM_PLAN_VARIABLES; do
          if _value=$(printenv "$_name"); then set -- "$_name=$_value" "$@"; fi
        done
        # Of the job's Git settings, pass only `safe.directory`. The others can contain tokens.
        _index=0 _count=0
        while [ "$_index" -lt "${GIT_CONFIG_COUNT:-0}" ]; do
          if printenv "GIT_CONFIG_KEY_$_index" | grep -qixF safe.directory; then
            _value=$(printenv "GIT_CONFIG_VALUE_$_index") || true
            set -- "GIT_CONFIG_KEY_$_count=safe.directory" "GIT_CONFIG_VALUE_$_count=$_value" "$@"
            _count=$((_count + 1))
          fi
          _index=$((_index + 1))
        done
        env -i GIT_CONFIG_COUNT="$_count" "$@"
      }
  script:
    - images="--images=${SWARM_PLAN_CHECK_IMAGES:-false}"
    - case " $SWARM_PLAN_ARGS" in *" --images"*) ;; *) SWARM_PLAN_ARGS="$SWARM_PLAN_ARGS $images" ;; esac
    - reports=$(mktemp -d)
    - base=$(swarm-plan ci-base gitlab --gate="$reports")
    - >-
      isolated check $SWARM_PLAN_ARGS --gate="$reports" --gate-base="$base" --gate-only-new="${SWARM_PLAN_ONLY_NEW:-}"
      --gate-diff="$(printf '%s ' ${SWARM_PLAN_DIFF_ARGS:-})" || code=$?
    - mv "$reports/gl-code-quality-report.json" "$reports/swarm-plan.xml" . || true
    - exit ${code:-0}
  artifacts:
    when: always
    reports:
      codequality: gl-code-quality-report.json
      junit: swarm-plan.xml
