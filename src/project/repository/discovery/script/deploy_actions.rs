//! What GitHub actions for deploying a stack do without being told, and how their inputs are named.

use swarm_plan_core::image::parse_tag_version;
use swarm_plan_core::yaml::Node;
use swarm_plan_lint::deploy_tools::{DeployFlags, ResolveImage};

use crate::repository::discovery::base::yaml_nodes::entries;

/// The facts from the definition and the script of one action. Each runs the Docker client on the runner.
pub(super) struct DeployAction {
    /// The inputs of all its releases up to the last one that was read, separated by spaces.
    inputs: &'static str,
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

/// From `action.yml`, at the tags `v1` to `v4.1.0`.
const SERVERSIDEUP: DeployAction = DeployAction {
    inputs: "deployment_ssh_private_key docker_compose_file_path env_file_base64 log_level md5_file_path \
        md5_variable_name registry registry-password registry-token registry-username remote_ssh_deployment_user \
        remote_ssh_known_hosts remote_ssh_port remote_ssh_server_hostname ssh_deploy_private_key ssh_deploy_user \
        ssh_remote_hostname ssh_remote_known_hosts ssh_remote_port stack_name",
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

/// From `action.yaml` and `src/main.sh`, up to the tag `v1.5.0`.
const CSSNR: DeployAction = DeployAction {
    inputs: "args detach disable_keyscan env_file file host mode name pass port prune registry_auth registry_host \
        registry_pass registry_user resolve_image ssh_key summary user",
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

/// From `action.yml` and `scripts/docker-entrypoint.sh`, up to the tag `v1.6.0`. Its `env_file` has the lines of a
/// file, and not a path.
const KITCONCEPT: DeployAction = DeployAction {
    inputs: "debug deploy_timeout env_file env_file_path password prune registry remote_host remote_port \
        remote_private_key remote_user resolve_image scale_after stack_file stack_name stack_param username",
    files_input: "stack_file",
    default_files: "",
    mode_input: None,
    flags: DeployFlags { with_registry_auth: Some(true), ..DeployFlags::DOCKER },
    forwarding_input: None,
    waits_for_tasks: false,
    registry_input: "registry",
    user_input: "username",
    password_inputs: &["password"],
    env_file_input: Some("env_file_path"),
    own_variables: "DEBUG DEPLOY_TIMEOUT DOCKER_HOST ENV_FILE ENV_FILE_PATH PASSWORD PRUNE REGISTRY REMOTE_HOST \
        REMOTE_PORT REMOTE_PRIVATE_KEY REMOTE_USER RESOLVE_IMAGE SCALE_AFTER STACK_FILE STACK_NAME STACK_PARAM USERNAME",
};

impl DeployAction {
    /// Whether a step has `inputs` that no known release has. A later release might set any variable from them.
    pub(super) fn has_unknown_input(&self, inputs: Option<&Node>) -> bool {
        let is_known = |name: &str| self.inputs.split(' ').any(|it| it.eq_ignore_ascii_case(name));
        entries(inputs).iter().any(|it| !is_known(&it.key.text))
    }

    /// Returns the defaults of the deploy action that a GitHub step `uses`, or `None` if it is not a known one. `uses`
    /// must be in lower case, such as `cssnr/stack-deploy-action@v1.5.0`.
    pub(super) fn of(uses: &str) -> Option<Self> {
        let (repository, reference) = uses.split_once('@').unwrap_or((uses, ""));
        let version = parse_tag_version(reference);
        match repository {
            // Version 1 does not pass `--detach=false`.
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
