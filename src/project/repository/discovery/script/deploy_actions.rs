//! What GitHub actions for deploying a stack do without being told, and how their inputs are named.

use swarm_plan_core::image::parse_tag_version;
use swarm_plan_lint::deploy_tools::{DeployFlags, ResolveImage};

/// The facts from the definition and the script of one action. Each runs the Docker client on the runner.
pub(super) struct DeployAction {
    /// The input that names the stack files.
    pub(super) files_input: &'static str,
    pub(super) default_files: &'static str,
    /// The input with which any other value than `swarm` runs Compose instead.
    pub(super) mode_input: Option<&'static str>,
    /// The flags that apply unless an input sets them. A login turns `--with-registry-auth` on.
    pub(super) flags: DeployFlags,
    /// The input that turns that flag on with any value, even `false`.
    pub(super) forwarding_input: Option<&'static str>,
    /// Whether it passes `--detach=false` by default.
    pub(super) waits_for_tasks: bool,
    pub(super) registry_input: &'static str,
    pub(super) user_input: &'static str,
    pub(super) password_inputs: &'static [&'static str],
    /// The input with the path of a file whose variables it exports.
    pub(super) env_file_input: Option<&'static str>,
    /// The variables that it exports by itself, separated by spaces.
    pub(super) own_variables: &'static str,
}

/// From `action.yml`, at the tags `v2` to `v4`.
const SERVERSIDEUP: DeployAction = DeployAction {
    files_input: "docker_compose_file_path",
    default_files: "docker-compose.yml docker-compose.prod.yml",
    mode_input: None,
    flags: DeployFlags {
        prune: Some(true),
        resolve_image: Some(ResolveImage::Always),
        with_registry_auth: Some(true),
    },
    forwarding_input: None,
    waits_for_tasks: true,
    registry_input: "registry",
    user_input: "registry-username",
    password_inputs: &["registry-password", "registry-token"],
    env_file_input: None,
    own_variables: "MD5_CHECKSUM",
};

/// From `action.yaml` and `src/main.sh`, at the tag `v1.4.0`.
const CSSNR: DeployAction = DeployAction {
    files_input: "file",
    default_files: "docker-compose.yaml",
    mode_input: Some("mode"),
    flags: DeployFlags::DOCKER,
    forwarding_input: Some("registry_auth"),
    waits_for_tasks: false,
    registry_input: "registry_host",
    user_input: "registry_user",
    password_inputs: &["registry_pass"],
    env_file_input: Some("env_file"),
    own_variables: "",
};

/// From `action.yml` and `scripts/docker-entrypoint.sh`. Its `env_file` has the lines of a file, and not a path.
const KITCONCEPT: DeployAction = DeployAction {
    files_input: "stack_file",
    default_files: "",
    mode_input: None,
    flags: DeployFlags { with_registry_auth: Some(true), ..DeployFlags::DOCKER },
    forwarding_input: None,
    waits_for_tasks: false,
    registry_input: "registry",
    user_input: "username",
    password_inputs: &["password"],
    env_file_input: None,
    own_variables: "DEBUG DEPLOY_TIMEOUT DOCKER_HOST ENV_FILE PASSWORD PRUNE REGISTRY REMOTE_HOST REMOTE_PORT \
        REMOTE_PRIVATE_KEY REMOTE_USER RESOLVE_IMAGE SCALE_AFTER STACK_FILE STACK_NAME STACK_PARAM USERNAME",
};

impl DeployAction {
    /// Returns the action that a step `uses`, which must be in lower case.
    pub(super) fn of(uses: &str) -> Option<Self> {
        let (repository, reference) = uses.split_once('@').unwrap_or((uses, ""));
        let version = parse_tag_version(reference);
        match repository {
            "serversideup/github-action-docker-swarm-deploy" => {
                Some(Self { waits_for_tasks: version.first() != Some(&1), ..SERVERSIDEUP })
            }
            // After 1.4.0, `registry_auth` has the default `false`, which turns the flag on like any other value.
            "cssnr/stack-deploy-action" if reference == "master" || version[..] > [1, 4, 0][..] => {
                let flags = DeployFlags { with_registry_auth: Some(true), ..CSSNR.flags };
                Some(Self { flags, ..CSSNR })
            }
            "cssnr/stack-deploy-action" => Some(CSSNR),
            "kitconcept/docker-stack-deploy" => Some(KITCONCEPT),
            _ => None,
        }
    }
}
