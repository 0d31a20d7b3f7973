//! All rules, one per file, in the directory of their group. To add a rule, copy a similar one, add
//! its name to the `mod.rs` next to it, add a fixture to `fixtures/rules/`, and run
//! `UPDATE=1 cargo test conventions::`. Rules for errors from Docker or the manager are instead rows of
//! `refusals/table.rs`, and `refusals/pages/` holds their documentation.
//!
//! The module comment of a rule's file is its documentation: one sentence, then `## Why`,
//! `## Example`, `## Fix`, an optional `## Details` for requirements and exceptions, and `## Source`,
//! which cites where the behavior is defined. Write examples as whole files: `framework/captions.rs`
//! adds their captions and turns fixes into diffs. `UPDATE=1 cargo test rule_pages::` writes the page
//! to `docs/rules`, with the findings of each example. The tests run the fenced blocks:
//!
//! - ` ```yaml bad ` is a stack that triggers this rule and no other. If another finding is
//!   unavoidable, write ` ```yaml bad also other-rule `. ` ```yaml good ` must have no finding of
//!   this rule and no error. Each page needs at least one of each.
//! - A block with a file name is part of all later examples, until another block has the same name.
//!   The names are ` ```yaml nodes.yml ` (the inventory), ` ```yaml override.yml ` (merged into the
//!   stack), ` ```yaml live.yml ` (the running swarm, which the inventory is compared with),
//!   ` ```json registry.json ` (the results of looking up images), ` ```yaml blog.yml ` (another
//!   stack that the same script deploys), ` ```yaml old.yml ` (the deployed version of the stack,
//!   whose files are looked up in `old/` first), ` ```toml settings.toml ` and ` ```env web.env `.
//!   `bad` or `good` follows the name, on the block that has the finding:
//!   ` ```yaml nodes.yml bad `. A block without a name is `stack.yml`.
//! - With a file below `HEAD/`, the example is a change in Git, and that file is the committed version.
//! - A bad block is also part of later examples. A good block replaces the file of the same name
//!   for one example only, so a page can show several alternative fixes.
//! - ` ```console `, with or without `bad` or `good`, sets up an example with commands:
//!   `$ export NAME=value`; `$ wc -c FILE` and its output, for a file of that size;
//!   `$ unix2dos FILE`, for Windows line endings; `$ git add FILE`, for a file that Git tracks; and
//!   `$ docker stack deploy -c stack.yml NAME`, for the stack name (`shop` by default).
//! - `sh`, `text` and `toml` blocks without a name are not run.

pub mod advice;
pub mod framework;
pub mod shared;

mod compose;
mod image;
pub mod inventory;
mod network;
mod placement;
mod references;
mod resources;
mod rollout;
mod secrets;
mod security;
mod storage;
mod style;
mod suppressions;
mod swarm;
mod topic;
mod variables;
mod yaml;

mod causes;
mod covered;
mod former_ids;
mod list;
mod override_file;
mod page;
mod refusals;

use std::sync::LazyLock;

use rustc_hash::FxHashMap;

use crate::rules::framework::rule::{Rule, Subjects};

pub use crate::rules::shared::lifetime::ended_server;
pub use causes::GUESSING;
pub use causes::ONE_CAUSE;
pub use covered::COVERED;
pub use former_ids::GONE;
pub use former_ids::{current, is_gone};
pub use list::BUILT_IN;
pub(crate) use network::traefik_network_unshared::cut_off_from_traefik;
pub use override_file::is_part;
pub use placement::min_available_policy::unmatched_requirement;
pub use placement::placing::nodes_matching_constraints;
pub(crate) use placement::swarm_api_not_on_manager::needs_manager;
pub(crate) use placement::unknown::disturbs_others;
pub use references::deploy_input_missing::of_command as missing_stack_file;
pub use refusals::causes::{is_typo, may_need_compose, needs_compose};
pub use refusals::is_compose_key;
pub(crate) use refusals::is_compose_only;
pub use refusals::is_refusal;
pub(crate) use refusals::misspelled_keys;
pub use rollout::change_effect_unknown::{
    is_doubt, is_unchecked_input, of_file as unknown_effect, of_unread_base as unread_base,
};
pub use rollout::orphaned_service::{
    describe_removed as describe_orphans, of_stack as orphaned_stack,
};
pub use rollout::partial_release::offer_all as offer_partial_releases;
pub use rollout::restarts::SEE_STEPS;
pub(crate) use rollout::scale_overwritten::excuse_stopped_writers;
pub use security::insecure_admin_interface::admin_ports;
pub(crate) use shared::first_start::warn_about_kept_values;
pub(crate) use shared::overwritten::is_overwritten_placeholder;
pub use storage::mounted_config_changed::{ConfigUptake, MountedFile};
pub use topic::RuleTopic;

/// The IDs of the rules that code outside of the rules treats in a special way.
pub mod id {
    use crate::rules::{
        compose, inventory, network, placement, references, refusals, rollout, secrets, security,
        storage, suppressions, swarm, variables, yaml,
    };

    pub const MISSING_EXTERNAL_OBJECTS: [&str; 3] = [
        refusals::MISSING_EXTERNAL_CONFIG.id,
        refusals::MISSING_EXTERNAL_NETWORK.id,
        refusals::MISSING_EXTERNAL_SECRET.id,
    ];
    /// The rules about keys that only Compose uses, whose helps take them out of the file.
    pub(crate) const KEYS_OF_COMPOSE: [&str; 4] = [
        COMPOSE_ONLY_KEY,
        compose::key_ignored::RULE.id,
        compose::restart_conflict::RULE.id,
        compose::restart_key::RULE.id,
    ];
    /// The rules about undeclared objects, each with the top-level section that lacks the declaration.
    pub const UNDECLARED_IN_SECTION: [(&str, &str); 4] = [
        (refusals::UNDEFINED_CONFIG.id, "configs"),
        (refusals::UNDEFINED_NETWORK.id, "networks"),
        (refusals::UNDEFINED_SECRET.id, "secrets"),
        (refusals::UNDEFINED_VOLUME.id, "volumes"),
    ];
    /// The rules whose errors wrong indentation can cause, in groups. An earlier group says more about the mistake.
    pub(crate) const SYMPTOMS_OF_INDENTATION: [&[&str]; 4] = [
        &[YAML_SYNTAX, yaml::multi_document::RULE.id],
        &[refusals::UNKNOWN_KEY.id, refusals::WRONG_TYPE.id],
        &[refusals::DUPLICATE_KEY.id, COMPOSE_ONLY_KEY, refusals::MISSING_KEY.id, IMAGE_MISSING],
        &[
            refusals::UNDEFINED_CONFIG.id,
            refusals::UNDEFINED_NETWORK.id,
            refusals::UNDEFINED_SECRET.id,
            refusals::UNDEFINED_VOLUME.id,
        ],
    ];
    pub const NOT_A_STACK_FILE: &str = compose::not_a_stack_file::RULE.id;
    pub const IMAGE_MISSING: &str = refusals::IMAGE_MISSING.id;
    pub(crate) const SERVICE_NOT_RUNNING: &str = rollout::service_not_running::RULE.id;
    pub(crate) const EMPTY_STACK: &str = compose::empty_stack::RULE.id;
    pub(crate) const COMPOSE_ONLY_KEY: &str = refusals::COMPOSE_ONLY_KEY.id;
    pub const LOCAL_VOLUME_UNPINNED: &str = storage::local_volume_unpinned::RULE.id;
    pub const RELATIVE_BIND_MOUNT: &str = storage::relative_bind_mount::RULE.id;
    pub const DEPLOY_DESTINATION_CHANGED: &str = rollout::deploy_destination_changed::RULE.id;
    pub(crate) const COMPOSE_OUTPUT_REFUSED: &str = compose::compose_output_refused::RULE.id;
    pub(crate) const DATA_LEFT_BEHIND: &str = storage::data_left_behind::RULE.id;
    pub const DEPLOY_OVER_PENDING_TASK: &str = rollout::deploy_over_pending_task::RULE.id;
    pub const FAILING_VERSION_DEPLOYED: &str = rollout::failing_version_deployed::RULE.id;
    pub const ENV_FILE_MISSING: &str = refusals::ENV_FILE_MISSING.id;
    pub const REPEATED_KEYS: [&str; 2] =
        [refusals::DUPLICATE_KEY.id, refusals::DUPLICATE_MERGE_KEY.id];
    pub const INSECURE_ADMIN_INTERFACE: &str = security::insecure_admin_interface::RULE.id;
    pub const INVALID_INVENTORY: &str = inventory::invalid_inventory::RULE.id;
    pub const CONSTRAINT_UNSATISFIABLE: &str = super::placement::constraint_unsatisfiable::RULE.id;
    pub const MISSING_FILE: &str = refusals::MISSING_FILE.id;
    pub(crate) const INVALID_MOUNT_TARGETS: [&str; 2] =
        [storage::mount_target_relative::RULE.id, storage::mount_target_root::RULE.id];
    pub const ABSENT_FILES: [&str; 4] =
        [MISSING_FILE, ENV_FILE_MISSING, refusals::CONFIG_EMPTY.id, refusals::SECRET_EMPTY.id];
    pub const INVALID_NUMBERS: [&str; 6] = [
        WRONG_TYPE,
        refusals::VARIABLE_TYPE.id,
        refusals::PORT_SYNTAX.id,
        refusals::INVALID_BYTE_SIZE.id,
        refusals::INVALID_CPU_VALUE.id,
        refusals::INVALID_DURATION.id,
    ];
    pub const WRONG_TYPE: &str = refusals::WRONG_TYPE.id;
    pub const MERGE_TAG_IGNORED: &str = compose::merge_tag_ignored::RULE.id;
    pub const ORPHANED_SERVICE: &str = rollout::orphaned_service::RULE.id;
    pub(crate) const PORT_CONFLICT: &str = refusals::PORT_CONFLICT.id;
    pub const PORT_HELD_BY_ANOTHER_SERVICE: &str = swarm::port_held_by_another_service::RULE.id;
    pub const REQUIRED_VARIABLE_MISSING: &str = refusals::REQUIRED_VARIABLE_MISSING.id;
    pub(crate) const ROUTE_LOSES_PROTECTION: &str = security::route_loses_protection::RULE.id;
    pub const ROUTE_REMOVED: &str = network::route_removed::RULE.id;
    pub const SINGLE_WRITER_START_FIRST: &str = rollout::single_writer_start_first::RULE.id;
    pub const HARMFUL_START_FIRST: [&str; 4] = [
        SINGLE_WRITER_START_FIRST,
        rollout::host_port_start_first::RULE.id,
        placement::max_replicas_start_first::RULE.id,
        placement::update_start_first_blocked::RULE.id,
    ];
    pub(crate) const SUBNET_TOO_SMALL: &str = placement::subnet_too_small::RULE.id;
    pub const UNPLACEABLE_TASK: &str = placement::unplaceable_task::RULE.id;
    pub const UNSET_VARIABLE: &str = variables::unset_variable::RULE.id;
    pub const MISSING_EXTERNAL_SECRET: &str = refusals::MISSING_EXTERNAL_SECRET.id;
    pub const CONFIG_NOT_VERSIONED: &str = compose::config_not_versioned::RULE.id;
    pub const SECRET_IN_ENVIRONMENT: &str = secrets::secret_in_environment::RULE.id;
    pub(crate) const DEPLOY_INPUT_MISSING: &str = references::deploy_input_missing::RULE.id;
    pub const ENV_LINE_MISREAD: &str = variables::env_line_misread::RULE.id;
    pub const FIRST_START_VARIABLE_CHANGED: &str = storage::first_start_variable_changed::RULE.id;
    pub const SERVICE_LABELS_WRONG_LEVEL: &str = network::service_labels_wrong_level::RULE.id;
    pub const UNUSED_IGNORE: &str = suppressions::unused_ignore::RULE.id;
    pub(crate) const VARIABLE_NOT_PASSED: &str = variables::variable_not_passed::RULE.id;
    pub const YAML_SYNTAX: &str = refusals::YAML_SYNTAX.id;
}

/// The rules that need to know the commit of every service that a deploy changes.
pub(crate) static ABOUT_RUNNING_COMMIT: [&Rule; 4] = [
    &rollout::image_overwritten::RULE,
    &rollout::manual_change_overwritten::RULE,
    &rollout::scale_overwritten::RULE,
    &rollout::swarm_runs_newer_commit::RULE,
];

/// The rules that compare a stack with the versions of Docker on its nodes, and need nothing else of a node.
pub(crate) static ABOUT_ENGINES: [&Rule; 4] = [
    &compose::log_option_refused::RULE,
    &compose::logging_driver_unknown::RULE,
    &placement::engine_fault::RULE,
    &placement::engine_too_old::RULE,
];

/// Returns the rules that check any of the given kinds of input, sorted by ID.
pub fn checking(there: Subjects) -> impl Iterator<Item = &'static Rule> {
    static SUBJECTS: LazyLock<Vec<(Subjects, &Rule)>> =
        LazyLock::new(|| BUILT_IN.iter().map(|it| (it.check.subjects(), it)).collect());
    SUBJECTS.iter().filter(move |(subjects, _)| subjects.intersects(there)).map(|(_, rule)| *rule)
}

/// Returns the rule that has `id` as its current or former ID.
pub fn lookup(id: &str) -> Option<&'static Rule> {
    static BY_ID: LazyLock<FxHashMap<&str, &Rule>> = LazyLock::new(|| {
        let former = BUILT_IN.iter().flat_map(|it| it.formerly.iter().map(move |id| (*id, it)));
        // The first entry for an ID counts.
        BUILT_IN.iter().map(|it| (it.id, it)).chain(former).rev().collect()
    });
    BY_ID.get(id).copied()
}

/// Whether the rule with this ID has a check that `matches`.
pub fn has_check(id: &str, matches: impl Fn(&framework::rule::Check) -> bool) -> bool {
    lookup(id).is_some_and(|it| it.checks().iter().any(matches))
}

/// The candidate that is closest to a misspelled word.
pub use crate::behavior::message_format::closest_spelling as near;

/// The id of the rule that is closest to a misspelled name.
pub fn nearest(name: &str) -> Option<&'static str> {
    near(name, BUILT_IN.iter().map(|it| it.id))
}

/// Like [`lookup`], for the rule of a finding. A user's policy has the default properties.
pub fn definition(id: &str) -> &'static Rule {
    lookup(id).unwrap_or(&Rule::DEFAULT)
}

/// Returns whether the findings of a rule hold for any values of the variables.
pub(crate) fn is_about_written_text(rule: &Rule) -> bool {
    rule.reads_written_text() && rule.id != refusals::VARIABLE_TYPE.id
}
