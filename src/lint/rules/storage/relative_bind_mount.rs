//! Detects a bind mount whose source path depends on where you run the deployment.
//!
//! ## Why
//!
//! Docker resolves relative paths and `~` on the machine that runs `docker stack deploy`. It sends the resulting
//! absolute path to the swarm, but doesn't copy any files. A node that doesn't have exactly that path rejects the
//! task with `bind source path does not exist`.
//!
//! ## Example
//!
//! ```yaml bad
//! services:
//!   web:
//!     image: nginx:1.27
//!     volumes: ["./site:/usr/share/nginx/html:ro"]
//! ```
//!
//! ## Fix
//!
//! For files that the service only reads, use configs, which Swarm delivers to the nodes. A config holds one file, and
//! needs a new name after each edit. Here, run `docker config create page site/index.html`, and mount that config.
//!
//! ```yaml good
//! services:
//!   web:
//!     image: nginx:1.27
//!     configs: [{source: page, target: /usr/share/nginx/html/index.html}]
//! configs:
//!   page:
//!     external: true
//! ```
//!
//! For writable data, copy the files into a named volume, or use an absolute path that exists on every node. Unlike
//! Compose, Swarm doesn't create a missing directory.
//!
//! ## Details
//!
//! This rule also covers `${PWD}`, `${HOME}` and relative defaults such as `${DATA:-./data}`. `--fix --unsafe-fixes`
//! converts a read-only mount of one file, if that is in Git, is smaller than 500 KiB, and holds no secret.
//!
//! The finding is a warning if the service is likely to run on a node that doesn't have the path:
//!
//! - It must run on a worker or on several nodes.
//! - Every deploy runs the client outside the swarm: with `DOCKER_HOST=ssh://…`, or on a
//!   [hosted runner](variable-not-passed.md#details), as a deploy action does.
//! - It can run on any of several nodes, according to your stack file or inventory.
//! - The deploy passes the stack as `-c <(…)`. The path then starts in `/dev/fd`, so no node has it.
//!
//! ## Source
//!
//! `absPath` in the CLI's loader; moby/moby#29219.

use swarm_plan_core::source::Named;
use swarm_plan_core::stack::field::FieldValue;
use swarm_plan_core::stack::model::{Mount, Text, is_true, text};
use swarm_plan_core::stack::nodes::{HoldsOnNodes, SwarmNodes};
use swarm_plan_core::stack::{Service, Stack};
use swarm_plan_core::value::keyword::MountType;

use crate::behavior::message_format::backticked_path;
use crate::behavior::mounts::{bound_directory, file_extension, path_contains};
use crate::behavior::services::may_be_global;
use crate::rules::advice::SuggestedAction;
use crate::rules::framework::diagnostic::Severity;
use crate::rules::framework::edit::Patch;
use crate::rules::framework::finding::{FindingCause, FindingFact, Help};
use crate::rules::framework::rule::{
    Absence, Check, Group, Rule, RuleContext, RuleImpact, RuleTag,
};
use crate::rules::shared::fixes::raise_version_hint;
use crate::rules::shared::mount_as_config::{can_be_config, replace_with_config};

/// The minor version of the file format 3 that added `configs`.
const CONFIGS_SINCE: u8 = 3;

/// The extensions of files that services rarely write.
const READ: &[&str] = &["cfg", "conf", "ini", "properties", "sh", "sql", "toml", "yaml", "yml"];

pub(crate) const RULE: Rule = Rule {
    id: "relative-bind-mount",
    summary: "bind mount has a relative path",
    group: Group::Storage,
    severity: Severity::Warning,
    impact: RuleImpact::Minor,
    check: Check::Service(check),
    covered_by: &[crate::rules::variables::home_not_set::RULE.id],
    absence: Absence::Common,
    can_be_info: true,
    tags: &[RuleTag::CanKeepTasksFromStarting],
    ..Rule::DEFAULT
};

/// Reports mounts whose source depends on where the deploy runs, such as `./data` or `${PWD}/data`.
fn check(service: &Named<Service>, stack: &Stack, context: &mut RuleContext) {
    for mount in &service.volumes {
        let is_bind = mount.has_type(MountType::Bind);
        let source = if is_bind { mount.source.as_ref() } else { None };
        // A named volume with `o: bind` mounts a directory too. Docker expands variables in its path, but not `./`.
        let Some(source) = source.or_else(|| bound_directory(mount, stack)) else { continue };

        let written = source_part(context.text(source.span()));
        let is_relative_bind = is_bind && is_relative(written, source, stack);
        // With `-c <(…)`, relative paths start in `/dev/fd`. That doesn't affect `~`, and a variable may be absolute.
        if is_relative_bind && stack.tool.reads_descriptor && !written.starts_with(['~', '$']) {
            report_in_descriptors(source, written, context);
            continue;
        }

        let depends_on_deploy = is_relative_bind || starts_with_home_or_pwd(written);
        // The inventory can list paths that every node has.
        let is_on_all_nodes = stack.context.inventory.shared_paths.contains_path(&source.value);
        if depends_on_deploy && !is_on_all_nodes {
            report(service, mount, source, stack, context);
        }
    }
}

/// Returns the source of a bind mount, and how it is written, if it is relative and the nodes don't share it.
pub(crate) fn relative_source<'a>(
    mount: &'a Mount,
    stack: &Stack,
    context: &RuleContext,
) -> Option<(&'a Text, String)> {
    let source = mount.source.as_ref().filter(|_| mount.has_type(MountType::Bind))?;
    let written = source_part(context.text(source.span()));
    let is_shared = stack.context.inventory.shared_paths.contains_path(&source.value);
    (is_relative(written, source, stack) && !is_shared).then(|| (source, written.to_owned()))
}

/// Reports a relative `source` in a stack that Docker gets as `-c <(…)`. There is no fix, because the `file` of a
/// config would start in `/dev/fd` too.
fn report_in_descriptors(source: &Text, written: &str, context: &mut RuleContext) {
    let message = format!(
        "Docker will look for {} in `/dev/fd`, so no task will start",
        backticked_path(written)
    );
    let finding = context.report(source, message);
    finding.set_cause(FindingCause::RelativePath {
        resolved: source.value.clone(),
        is_off_nodes: true,
    });
    finding.add_facts([FindingFact::TasksMightNotStart]);
    finding
        .note("Relative paths start in the directory of the first stack file, which the deploy passes as `<(…)`.")
        .help(
            Help::from("pipe the text to `-c -`, so that paths start in the directory of the command")
                .or("write an absolute path"),
        );
}

/// Reports a mount whose `source` depends on the directory or the user of the deploy, such as `./data` or
/// `${HOME}/data`. Docker makes the path absolute on the machine that deploys, but doesn't copy the files to the nodes.
fn report(
    service: &Named<Service>,
    mount: &Mount,
    source: &Text,
    stack: &Stack,
    context: &mut RuleContext,
) {
    // The message has the path as it is written, because the absolute one depends on the machine that deploys.
    let written = source_part(context.text(source.span()));
    let shown = backticked_path(written);
    let tool = stack.tool.resolving_container;
    let message = match tool {
        Some(tool) => {
            format!("{shown} is a path in the container of {tool}, but the node must have it")
        }
        None => {
            format!("{shown} is a path on the machine that deploys, but every node must have it")
        }
    };

    // `./data` is at risk if the task can run on another node than the manager that deploys, or must, as with
    // `node.role == worker`.
    let nodes = &stack.context.nodes;
    let must_leave = nodes.force_off_manager(service);
    let can_move =
        if must_leave { HoldsOnNodes::Yes } else { nodes.has_several_nodes_for(service) };
    // If the client runs outside the swarm or in a container, even a single node lacks the path.
    let is_remote = stack.context.builds.has_remote_client || tool.is_some();
    let may_lack_path = if is_remote { HoldsOnNodes::Yes } else { can_move };
    // With only weak evidence of another node, the finding is info, except in the change that adds it.
    let has_weak_evidence = !must_leave && !is_remote && only_other_files_show_second_node(nodes);

    let help = help(service, mount, can_move, context);
    let patch = replace_with_config(service, mount, written, context);
    let finding = context
        .draft_assuming_nodes(may_lack_path)
        .mild_unless_added_if(has_weak_evidence)
        .downgrade_if(may_lack_path == HoldsOnNodes::No, Severity::Info)
        .report(source, message);
    finding.set_cause(FindingCause::RelativePath {
        resolved: source.value.clone(),
        is_off_nodes: is_remote,
    });
    finding.add_facts([FindingFact::TasksMightNotStart]);
    finding.note(if tool.is_some() {
        "The tool resolves the path in its own copy of the files, and Docker does not copy them to the node."
    } else if is_remote {
        "The deploy runs the Docker client outside the swarm, and Docker does not copy the files."
    } else {
        "Docker resolves the path on the machine that runs the deploy, not on the node."
    });
    finding
        .help(help)
        .fix(Patch::risky(patch, "use a config, which needs a new name after each edit"));
}

/// Whether there is no inventory, and a second node is assumed only because of other files in the stack's repository.
fn only_other_files_show_second_node(nodes: &SwarmNodes) -> bool {
    matches!(nodes, SwarmNodes::Assumed(it) if it.is_sign_elsewhere && it.is_complete)
}

/// Returns the help for a relative bind mount: use a config or a secret for a file that the service only reads, and
/// otherwise an absolute path. `moves` says whether the service can change nodes.
fn help(service: &Service, mount: &Mount, moves: HoldsOnNodes, context: &RuleContext) -> Help {
    let source = text(mount.source.as_ref());
    // A name such as `conf.d` is a directory.
    let extension = file_extension(source).filter(|it| *it != "d");
    if is_file_that_is_only_read(mount)
        || context.stack().is_some_and(|it| can_be_config(mount, it))
    {
        // Keys belong in a secret, and a script has to be executable.
        let section = match extension {
            Some("env" | "key" | "pem") => "`secrets` with the same `target`",
            Some("bash" | "py" | "sh") => "`configs` with `mode: 0555`",
            _ => "`configs`",
        };
        return format!(
            "use {section}, so that Swarm sends the file to the nodes{}; each later edit needs a new name",
            raise_version_hint(CONFIGS_SINCE, context)).into();
    }

    // The path must exist wherever a task can run.
    let (place, pin) = if moves == HoldsOnNodes::No {
        ("", "")
    } else if may_be_global(service) {
        (" that exists on every node", "")
    } else {
        ("", "; add a constraint for the nodes that have it")
    };
    // Compose creates a missing directory, so an absolute path alone can still fail.
    let is_file = extension.is_some() && file_extension(text(mount.target.as_ref())).is_some();
    let create = if is_file { "" } else { ", and create the directory, because Swarm does not" };
    SuggestedAction::ReplaceMount
        .help_with_caveats(format!("use an absolute path{place}{create}{pin}"))
}

/// Returns the source of a mount as it is written, without quotes and without the target that follows
/// in the short syntax.
fn source_part(written: &str) -> &str {
    let written = written.trim_matches(['"', '\'']);
    let mut depth = 0_usize;
    let end = written.find(|sign| {
        match sign {
            '{' => depth += 1,
            '}' => depth = depth.saturating_sub(1),
            _ => {}
        }
        sign == ':' && depth == 0
    });
    &written[..end.unwrap_or(written.len())]
}

/// Whether a path starts with the home or the current directory of the shell that deploys.
fn starts_with_home_or_pwd(written: &str) -> bool {
    let Some(variable) = written.strip_prefix('$') else { return false };
    let name = variable.trim_start_matches('{').split(['}', '/', ':', '-', '?']).next();
    matches!(name, Some("HOME" | "PWD"))
}

/// Whether Docker probably made the source of a bind mount absolute, because it is relative or comes from a variable
/// with a relative value or default. `written` is its text in the file, such as `./data` or `${DATA:-./data}`, and
/// `source` is the resolved path.
fn is_relative(written: &str, source: &Text, stack: &Stack) -> bool {
    // There is no path to judge if it is unknown, empty, or a template that the node fills in.
    if FieldValue::of(source).is_unknown() || source.value.is_empty() || source.value.contains("{{")
    {
        return false;
    }
    if !written.starts_with('$') {
        // In `C:\data:/data`, the text before the first colon is a Windows drive.
        let is_drive = written.len() == 1 && written.starts_with(char::is_alphabetic);
        // Test for the start of a relative path, because the text can also start with YAML syntax, such as `>-`.
        return !is_drive
            && written.starts_with(|it: char| it.is_alphanumeric() || ".~_".contains(it));
    }

    // The resolved path of `${DATA:-./data}` probably comes from the default if it contains `data`.
    let default = written.split_once('-').and_then(|(_, rest)| rest.split('}').next());
    let relative = default.filter(|it| it.starts_with(['.', '~']));
    let tail = relative.map(|it| it.trim_start_matches(['.', '~', '/']).trim_end_matches('/'));
    let uses_default = tail.is_some_and(|it| !it.is_empty() && source.value.contains(it));
    // A variable that leads into the stack's directory was probably relative too, unless that directory is `/`.
    uses_default
        || (stack.working_dir.len() > 1 && path_contains(&stack.working_dir, &source.value))
}

/// Whether a mount is a single file that the service only reads.
fn is_file_that_is_only_read(mount: &Mount) -> bool {
    let end = |path: &Option<Text>| {
        path.as_ref().and_then(|it| file_extension(&it.value).map(str::to_owned))
    };
    let Some(ending) = end(&mount.target).filter(|it| end(&mount.source).as_ref() == Some(it))
    else {
        return false;
    };
    READ.contains(&ending.as_str()) || (is_true(&mount.read_only) && ending != "d")
}
