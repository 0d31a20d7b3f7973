//! Detects a config or secret that has the same path in the container as a mount.
//!
//! ## Why
//!
//! A config or secret is a file, while a volume or `tmpfs` is a directory. If both have the same path, the
//! deployment succeeds, but every task fails with `not a directory`.
//!
//! ## Example
//!
//! A config without a `target` is mounted at `/NAME`, so this one collides with the `tmpfs` at `/cache`.
//!
//! ```yaml bad
//! services:
//!   web:
//!     image: example/web:1.4
//!     volumes: [{type: tmpfs, target: /cache, tmpfs: {size: 1000000}}]
//!     configs: [cache]
//! configs:
//!   cache: {external: true}
//! ```
//!
//! ## Fix
//!
//! Set the config's `target` to the full path of a file. That file can be inside the mount:
//!
//! ```yaml good
//! services:
//!   web:
//!     image: example/web:1.4
//!     volumes: [{type: tmpfs, target: /cache, tmpfs: {size: 1000000}}]
//!     configs: [{source: cache, target: /cache/settings.yml}]
//! configs:
//!   cache: {external: true}
//! ```
//!
//! ## Details
//!
//! A collision with a bind mount is only a warning. If the mount's source is a file, the task starts, but one file
//! hides the other.
//!
//! The rule also reports a mount inside a read-only bind mount that lacks a directory for it. Docker can't create
//! the directory there, so the task fails.
//!
//! ## Source
//!
//! Tasks on Docker Engine 28.5.2.

use std::io::ErrorKind;
use std::path::{Path, PathBuf};

use swarm_plan_core::source::{Named, normalize_path};
use swarm_plan_core::stack::field::{has_unknown, known_items};
use swarm_plan_core::stack::model::{Mount, Text, is_true, text};
use swarm_plan_core::stack::{Service, Stack};
use swarm_plan_core::value::keyword::MountType;

use crate::behavior::files::{config_path, secret_path};
use crate::behavior::message_format::backticked_path;
use crate::behavior::services::may_be_on_windows;
use crate::rules::framework::assumption::Assumption;
use crate::rules::framework::diagnostic::Severity;
use crate::rules::framework::finding::Help;
use crate::rules::framework::rule::{Check, Group, Rule, RuleContext, RuleImpact, RuleTag};

pub(crate) const RULE: Rule = Rule {
    id: "file-on-mount-target",
    summary: "config or secret has the path of a mount",
    group: Group::Storage,
    severity: Severity::Error,
    impact: RuleImpact::StopsTasks,
    check: Check::Several(&[Check::Service(check), Check::Service(check_read_only)]),
    tags: &[RuleTag::ReadsFiles],
    ..Rule::DEFAULT
};

/// Reports a config or a secret whose path is also needed as a directory, such as `target: /etc/app` next to a
/// volume at `/etc/app` or `/etc/app/data`.
fn check(service: &Named<Service>, stack: &Stack, context: &mut RuleContext) {
    // The paths that are compared below are those of Linux containers.
    if service.volumes.is_empty() || may_be_on_windows(service) {
        return;
    }

    let is_known = |it: &&Text| !it.place.is_unset() && !stack.is_unknown(it.span());
    let configs = service.configs.iter().map(|it| ("config", it, config_path(it)));
    let secrets = service.secrets.iter().map(|it| ("secret", it, secret_path(it)));
    for (object, reference, file) in configs.chain(secrets) {
        // Without a `target`, the file is named after its `source`.
        let Some(written) =
            reference.target.as_ref().or(reference.source.as_ref()).filter(is_known)
        else {
            continue;
        };

        // A mount at the path of the file, or below it, collides with the file.
        let cleaned = normalize_path(Path::new(&file));
        let conflict = service.volumes.iter().find_map(|mount| {
            let target = mount.target.as_ref().filter(is_known)?;
            let directory = normalize_path(Path::new(&target.value));
            directory.starts_with(&cleaned).then(|| (mount, target, directory == cleaned))
        });
        let Some((mount, target, is_same_path)) = conflict else { continue };

        // A bind mount can be a single file, and the stack file doesn't show whether it is.
        let may_be_file = is_same_path
            && !matches!(
                mount.mount_type(),
                Some(MountType::Volume | MountType::Tmpfs | MountType::Cluster)
            );
        let message = format!(
            "the {object} is the file {}, where the service has a mount",
            backticked_path(&file)
        );
        let finding = context
            .draft()
            .assuming_if(may_be_file, Assumption::Likely)
            .report(written, message)
            .related(target.span(), "the mount")
            .help("set `target` to the full path of a file, which can be inside the mount");
        if may_be_file {
            finding.note("If the source of the mount is a directory, every task will fail.");
        } else {
            finding.note("Every task will fail with \"not a directory\".");
        }
    }
}

/// Reports a mount inside a read-only bind mount whose source lacks the mount point, which Docker then can't create.
///
/// For example, `./site:/srv:ro` next to `cache:/srv/cache` fails unless `site/cache` exists.
fn check_read_only(service: &Named<Service>, stack: &Stack, context: &mut RuleContext) {
    let files = context.files();
    // In the files of a commit, a directory only shows through the files below it.
    let exists = |path: &Path| {
        !files.size(path).is_err_and(|it| it.kind() == ErrorKind::NotFound)
            || !files.committed(path).is_empty()
    };
    let lacks = |outer: &Mount, point: &Path| {
        let directory = Path::new(text(outer.source.as_ref()));
        // Only a source in the stack's directory is checked. Assume that the node has the same files there.
        let is_in_repository = directory.starts_with(&stack.working_dir) && exists(directory);
        // A path that Git ignores can be missing here, and still exist on the node.
        is_in_repository && !exists(point) && !files.is_ignored(point)
    };

    for (inner, outer, _) in
        mounts_in_read_only(service).filter(|(_, outer, point)| lacks(outer, point))
    {
        let target = backticked_path(text(inner.target.as_ref()));
        // The node may have a directory that the repository lacks.
        context
            .draft()
            .assuming(Assumption::Likely)
            .report(inner.place, format!("Docker cannot create {target} inside a read-only mount"))
            .related(outer.place.span, "the read-only mount, whose source lacks this path")
            .help(
                Help::from("create the path in the source of the outer mount")
                    .or("use another target"),
            );
    }
}

/// Returns each mount whose target is inside a read-only bind mount, with that mount and the path of the target
/// on the node.
fn mounts_in_read_only(service: &Service) -> impl Iterator<Item = (&Mount, &Mount, PathBuf)> {
    let is_read_only = |it: &Mount| it.has_type(MountType::Bind) && is_true(&it.read_only);
    // Comparing all pairs is quadratic, so skip huge lists and those without a read-only bind mount. A mount with an
    // unknown target could lie between any two others.
    let is_relevant = service.volumes.len() <= MAX_MOUNTS
        && service.volumes.iter().any(is_read_only)
        && !has_unknown(service.volumes.iter().flat_map(|it| &it.target));
    let candidates = if is_relevant { service.volumes.as_slice() } else { &[] };

    candidates.iter().filter_map(move |inner| {
        let outer = enclosing_mount(inner, &service.volumes)?;
        if !is_read_only(outer) {
            return None;
        }

        let source = known_items(&outer.source).next()?;
        let rest = mount_target(inner).strip_prefix(mount_target(outer)).ok()?;
        Some((inner, outer, Path::new(&source.value).join(rest)))
    })
}

/// Returns the deepest of `mounts` whose target is a directory above that of `inner`.
fn enclosing_mount<'a>(inner: &Mount, mounts: &'a [Mount]) -> Option<&'a Mount> {
    let target = mount_target(inner);
    let is_above = |path: &Path| path != target && target.starts_with(path);
    let enclosing = mounts.iter().filter(|it| is_above(mount_target(it)));
    enclosing.max_by_key(|it| mount_target(it).as_os_str().len())
}

fn mount_target(mount: &Mount) -> &Path {
    Path::new(text(mount.target.as_ref()))
}

/// The most mounts of one service that are compared with each other.
const MAX_MOUNTS: usize = 200;
