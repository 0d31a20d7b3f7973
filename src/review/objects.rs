//! Describes, for `diff`, which networks, secrets and configs a deploy starts to use or replaces.

use std::collections::BTreeMap;

use swarm_plan_lint::analysis::gaps::GapKind;
use swarm_plan_project::change::config_edit::ConfigEdit;

/// The external objects of a stack, by their kind and their key.
pub(crate) type ExternalObjects = BTreeMap<(GapKind, String), ExternalObject>;

/// A network, secret or config that the stack file declares.
#[derive(Clone, Debug)]
pub(crate) struct ExternalObject {
    /// Its name in the swarm. Secrets are not masked yet.
    pub name: String,
    /// Whether a service uses it after the deploy, and none did before.
    pub is_newly_used: bool,
    /// Whether a service used it before, possibly under another key.
    pub was_used: bool,
}

/// A config or a secret that a service gets in the place of another one. Secrets are not masked yet.
#[derive(Clone, Debug)]
pub(crate) struct ReplacedContent {
    /// The name of the service in the swarm.
    pub service: String,
    /// Where that service mounts the new object.
    pub target: String,
    /// `configs` or `secrets`.
    pub section: &'static str,
    /// The key of the new object, and its name in the swarm.
    pub names: [String; 2],
    /// For example, `new content in site.ini`.
    pub remark: String,
    /// The lines that differ, if it is a config whose text may be shown.
    pub edit: Option<ConfigEdit>,
}
