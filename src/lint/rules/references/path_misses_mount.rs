//! Detects a setting that points to a mounted file or directory by the wrong path.
//!
//! ## Why
//!
//! A program only sees paths inside its container. It won't find a file by its path on the node, by a path that differs
//! slightly from a config's `target`, or after a change that moves or removes the mount but not the setting.
//!
//! ## Example
//!
//! `DATABASE_PATH` uses the directory's path on the node, `/srv/notes/data`, which doesn't exist in
//! the container.
//!
//! ```yaml bad
//! services:
//!   notes:
//!     image: example/notes:1.4
//!     environment: {DATABASE_PATH: /srv/notes/data/notes.db}
//!     volumes: ["/srv/notes/data:/var/lib/notes"]
//!     deploy: {placement: {constraints: [node.hostname == data1]}}
//! ```
//!
//! ## Fix
//!
//! Use the path inside the container. Here, `/srv/notes/data` on the node is mounted at
//! `/var/lib/notes`:
//!
//! ```yaml good
//! services:
//!   notes:
//!     image: example/notes:1.4
//!     environment: {DATABASE_PATH: /var/lib/notes/notes.db}
//!     volumes: ["/srv/notes/data:/var/lib/notes"]
//!     deploy: {placement: {constraints: [node.hostname == data1]}}
//! ```
//!
//! ## Source
//!
//! Docker's manual, "Bind mounts".

use swarm_plan_core::limit::Limit;
use swarm_plan_core::plan::diff::Diff;
use swarm_plan_core::source::Named;
use swarm_plan_core::stack::field::{has_unknown, known_items};
use swarm_plan_core::stack::model::{Text, text};
use swarm_plan_core::stack::{Service, Stack};

use crate::behavior::files::{config_path, may_exist};
use crate::behavior::message_format::{backticked, backticked_path};
use crate::behavior::mounts::{bind_source, file_extension, path_contains};
use crate::behavior::program_settings::name_words;
use crate::behavior::service_update::ServiceUpdate;
use crate::behavior::services::{backticked_name, command_line};
use crate::behavior::unmounted_paths::UnmountedPath;
use crate::rules::framework::diagnostic::Severity;
use crate::rules::framework::finding::Help;
use crate::rules::framework::rule::{
    Absence, Check, Group, Rule, RuleContext, RuleImpact, RuleTag, StackOnCluster,
};
use crate::rules::shared::built::is_built;
use crate::rules::shared::data::data_mounts;

pub(crate) const RULE: Rule = Rule {
    id: "path-misses-mount",
    summary: "path narrowly misses the mount that it means",
    group: Group::References,
    severity: Severity::Warning,
    impact: RuleImpact::Breaks,
    check: Check::Several(&[Check::Service(check), Check::Change(check_change)]),
    tags: &[RuleTag::CutsServiceOff],
    covered_by: &[super::secret_file_path_mismatch::RULE.id],
    absence: Absence::Specific,
    ..Rule::DEFAULT
};

/// Directories of which a container has its own, or which programs name in order to describe the node.
const OF_SYSTEM: &[&str] = &[
    "/dev",
    "/etc",
    "/lib",
    "/proc",
    "/run",
    "/sys",
    "/tmp",
    "/usr",
    "/var/lib/docker",
    "/var/log",
    "/var/run",
    "/var/www",
];

/// Extensions of files from which a start script of the image may write the real one.
const TEMPLATES: &[&str] = &["dist", "in", "j2", "template", "tmpl", "tpl"];

/// Reports a path in a variable or a command that narrowly misses a mount. It either names the node's side, such as
/// `/srv/app` with the mount `/srv/app:/data`, or resembles the path of a mounted file.
fn check(service: &Named<Service>, stack: &Stack, context: &mut RuleContext) {
    let exceeded_limits = &stack.context.exceeded_limits;
    let mounts = service.volumes.len() + service.configs.len();
    // Each path is compared with each mount, so both numbers are limited.
    if mounts == 0 || !exceeded_limits.allows(Limit::ServicePaths, mounts) {
        return;
    }

    // Skip the variables that may hold a path of the node on purpose: those with a name such as `HOST_DIR`, and those
    // of an env file, which often also supplies paths to the stack file.
    let variables =
        service.environment.iter().filter(|it| it.env_file.is_none() && !it.name.contains("HOST"));
    let texts = known_items(variables.flat_map(|it| &it.value).chain(command_line(service)));
    // A value with a variable can be another path in the real deploy.
    let texts = texts.filter(|it| !it.place.is_interpolated());
    let named_paths = texts.flat_map(|text| paths(text).map(move |it| (text, it)));

    for (written, wanted) in exceeded_limits
        .take(Limit::ServicePaths, named_paths)
        .filter(|(_, wanted)| !may_exist(service, wanted))
    {
        let name = backticked_name(service);
        if let Some((source, target)) = bind_mount_with_node_path(service, wanted) {
            let message = format!(
                "{} is a path on the node, which {name} does not see",
                backticked_path(wanted)
            );
            context
                .report(written, message)
                .related(source.span(), "the mount")
                .help(format!("use a path in {}", backticked_path(target)));
        } else if let Some(meant) = similar_mounted_file(service, wanted) {
            let message = format!(
                "{name} uses {}, but its file is {}",
                backticked_path(wanted),
                backticked_path(&meant)
            );
            context.report(written, message).help("use the same path in both places");
        }
    }
}

/// Reports a file that a setting found on a mount before the change, and no longer does.
fn check_change(diff: &Diff, deployment: &StackOnCluster, context: &mut RuleContext) {
    let stack = deployment.stack;
    for update in ServiceUpdate::all(diff, stack) {
        let service = update.service;
        let mut lost = UnmountedPath::all(update, stack);
        // Leave data to `data-left-behind`, a nearly correct path to `check`, and Traefik's file of routes to
        // `traefik-reference-unknown`.
        lost.retain(|it| {
            !is_lost_data(it, update) && !is_near_miss(it, service) && !is_file_of_routes(it)
        });
        // The next build of the image may contain the file.
        let Some(path) = lost.first().filter(|_| !is_built(service, stack)) else { continue };

        let setting = backticked(&path.setting.name);
        let name = backticked_name(service);
        let [old, new] = [&path.old_path, &path.setting.value].map(|it| backticked_path(it));
        let (message, help) = if path.old_path == path.setting.value {
            (
                format!("{setting} still names {new}, which {name} will no longer mount"),
                Help::from("keep the mount").or(format!("change {setting} too")),
            )
        } else {
            (
                format!("{setting} will name {new}, which {name} does not mount"),
                Help::from(format!("keep {old}")).or("change the target of the mount to match"),
            )
        };
        let finding = context.report(path.setting.place, message);
        finding.service = Some(service.name.value.clone());
        finding.help(help);
    }
}

/// Whether `data-left-behind` reports the path, or the removal of its mount.
fn is_lost_data(path: &UnmountedPath, update: ServiceUpdate) -> bool {
    let mounts = &update.new.task_template.container_spec.mounts;
    let mut removed =
        data_mounts(update.old).filter(|old| mounts.iter().all(|it| it.source != old.source));
    path.is_writable_directory() || removed.any(|it| Some(it) == path.old_mount)
}

/// Whether the path is that of Traefik's file provider, which `traefik-reference-unknown` reports.
fn is_file_of_routes(path: &UnmountedPath) -> bool {
    name_words(&path.setting.name).join("_").ends_with("PROVIDERS_FILE_FILENAME")
}

/// Whether [`check`] reports the path.
fn is_near_miss(UnmountedPath { setting, .. }: &UnmountedPath, service: &Service) -> bool {
    let is_read = !setting.is_from_env_file && !setting.place.is_interpolated();
    is_read
        && (bind_mount_with_node_path(service, &setting.value).is_some()
            || similar_mounted_file(service, &setting.value).is_some())
}

/// Returns the absolute paths in a value, an option or a script, unless a shell writes to one of its files.
fn paths(text: &str) -> impl Iterator<Item = &str> {
    let words = text.split(|it: char| it.is_whitespace() || "=;'\"".contains(it));
    let is_path =
        |it: &&str| it.starts_with('/') && !it.contains(['$', '*', '{', ':', ',', '(', '|']);
    let is_written =
        |path: &str| text.match_indices(path).any(|(at, _)| text[..at].trim_end().ends_with('>'));
    words.filter(is_path).take(Limit::ServicePaths.most() + 1).filter(move |it| !is_written(it))
}

/// Returns the source and the target of a bind mount, if the path `wanted` in a setting names its side on the node. An
/// example is `/srv/notes/data/notes.db` with the mount `/srv/notes/data:/var/lib/notes`.
fn bind_mount_with_node_path<'a>(
    service: &'a Service,
    wanted: &str,
) -> Option<(&'a Text, &'a str)> {
    let binds = || {
        service.volumes.iter().filter_map(|it| Some((bind_source(it)?, text(it.target.as_ref()))))
    };
    // A program that starts containers needs the paths of the node.
    let has_socket = binds().any(|(source, _)| file_extension(source) == Some("sock"));
    // The container has its own `/etc`, `/tmp` and so on.
    let is_system_path = OF_SYSTEM.iter().any(|it| path_contains(it, wanted));
    if has_socket || is_system_path {
        return None;
    }

    // A top-level directory, or one with the target of a mount, may exist in the container too.
    let is_specific = |directory: &str| {
        directory.trim_end_matches('/').matches('/').count() > 1
            && !service.volumes.iter().any(|it| path_contains(directory, text(it.target.as_ref())))
    };
    // A database file also counts if it is only next to the source, as `/srv/notes/notes.db` is.
    let is_database = matches!(file_extension(wanted), Some("db" | "sqlite" | "sqlite3"));
    let is_beside = |source: &str| {
        is_database && directory(source) == directory(wanted) && is_specific(directory(source))
    };

    binds()
        .find(|(source, _)| path_contains(source, wanted) && is_specific(source))
        .or_else(|| binds().find(|(source, _)| is_beside(source)))
}

/// Returns the config or the mounted file that the missing path `wanted` probably means, such as `/etc/app/config.yml`
/// for `/etc/app/config.yaml`.
fn similar_mounted_file(service: &Service, wanted: &str) -> Option<String> {
    let values = service.environment.iter().flat_map(|it| &it.value);
    let test = service.healthcheck.iter().flat_map(|it| &it.test);
    let texts: Vec<&Text> = values.chain(command_line(service)).chain(test).collect();
    // A path without an extension may be a directory. A command with an unknown value may use any mounted file.
    if file_extension(wanted).is_none() || has_unknown(command_line(service)) {
        return None;
    }

    let mounts = service.volumes.iter().map(|it| text(it.target.as_ref()).to_owned());
    let mut files = service.configs.iter().map(config_path).chain(mounts);
    // A file that a variable, the command or the health check names has a use of its own.
    let is_named = |file: &str| {
        texts.iter().flat_map(|text| text.split(|c: char| !is_in_path(c))).any(|word| word == file)
    };
    files.find(|file| {
        // A start script may create `wanted` from a template, such as `app.conf.template`.
        let is_final_file = file_extension(file).is_some_and(|it| !TEMPLATES.contains(&it));
        is_near(file, wanted) && is_final_file && !is_named(file)
    })
}

/// Whether two paths differ only in their extension, or only in their directory.
fn is_near(file: &str, wanted: &str) -> bool {
    if directory(file) == directory(wanted) {
        (stem(file) == stem(wanted) && is_same_kind(file, wanted))
            || stem(wanted) == file
            || stem(file) == wanted
    } else {
        file.rsplit('/').next() == wanted.rsplit('/').next()
    }
}

/// Whether two names with one stem mean the same file. `site.crt` and `site.key` do not.
fn is_same_kind(one: &str, other: &str) -> bool {
    let is_settings = |file: &str| {
        file_extension(stem(file)).is_some()
            || matches!(
                file_extension(file),
                Some("cfg" | "conf" | "config" | "ini" | "json" | "toml" | "yaml" | "yml")
            )
    };
    is_settings(one) && is_settings(other)
}

fn is_in_path(character: char) -> bool {
    character.is_alphanumeric() || "/._-".contains(character)
}

fn directory(path: &str) -> &str {
    path.trim_end_matches('/').rsplit_once('/').map_or("", |(directory, _)| directory)
}

/// Returns a path without its last extension.
fn stem(path: &str) -> &str {
    file_extension(path).map_or(path, |it| &path[..path.len() - it.len() - 1])
}
