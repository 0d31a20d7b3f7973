//! Detects an edit to a bind-mounted configuration file whose service won't be restarted.
//!
//! ## Why
//!
//! Swarm doesn't track the contents of bind mounts, so deploying the edit doesn't restart the service. Most
//! applications only read their configuration at startup, which means that your edit won't take effect until some
//! later restart.
//!
//! ## Example
//!
//! This change edits nginx's configuration, but nothing in the stack file.
//!
//! ```text HEAD/site.conf
//! server { listen 80; }
//! ```
//!
//! ```text site.conf
//! server { listen 80; gzip on; }
//! ```
//!
//! ```yaml HEAD/stack.yml
//! services:
//!   web:
//!     image: nginx:1.28
//!     volumes: ["./site.conf:/etc/nginx/conf.d/default.conf:ro"]
//! ```
//!
//! ```yaml bad
//! services:
//!   web:
//!     image: nginx:1.28
//!     volumes: ["./site.conf:/etc/nginx/conf.d/default.conf:ro"]
//! ```
//!
//! ## Fix
//!
//! Restart the service after you deploy, with `docker service update --force shop_web`. Alternatively, use a Docker
//! config and rename it with each edit, so that the deployment restarts the service for you:
//!
//! ```yaml good
//! services:
//!   web:
//!     image: nginx:1.28
//!     configs: [{source: site_2, target: /etc/nginx/conf.d/default.conf}]
//! configs:
//!   site_2: {file: ./site.conf}
//! ```
//!
//! ## Details
//!
//! The rule skips applications that are known to reload the file themselves, and services that your deploy script
//! restarts or reloads.
//!
//! A reload isn't enough if you mount a single file rather than its directory. Git replaces the file, but the
//! container keeps seeing the old one until it restarts. Prometheus also rejects requests to `/-/reload` unless you
//! start it with `--web.enable-lifecycle`.
//!
//! This rule compares your files with a Git revision, so it runs in `check --new`, the Git hook and `diff`.
//!
//! ## Source
//!
//! Docker manual, "Bind mounts" and "Store configuration data using Docker Configs".

use std::path::Path;

use swarm_plan_core::image::program::Reload;
use swarm_plan_core::plan::diff::Diff;
use swarm_plan_core::source::{FileKind, Files, Named, SourceId};
use swarm_plan_core::stack::field::could_be_anything;
use swarm_plan_core::stack::{Service, Stack};
use swarm_plan_core::value::namespace::Namespace;
use swarm_plan_core::yaml;

use crate::behavior::message_format::{backticked_path, backticked_short_list};
use crate::behavior::mounts::file_extension;
use crate::behavior::services::{
    backticked_name, command_line, known_replica_count, unconfirmed_stack_name,
};
use crate::behavior::traefik::proxy_of;
use crate::deploy_tools::command::SuggestedCommand;
use crate::rules::advice::{SuggestedAction, Workload, stack_placeholder_hint};
use crate::rules::framework::diagnostic::Severity;
use crate::rules::framework::finding::Help;
use crate::rules::framework::rule::{
    ChangeRole, Check, Group, Rule, RuleContext, RuleImpact, StackOnCluster,
};
use crate::rules::shared::built::{is_built, known_or_base};

pub(crate) const RULE: Rule = Rule {
    id: "mounted-config-changed",
    summary: "mounted config changes, but its service does not restart",
    group: Group::Storage,
    severity: Severity::Warning,
    impact: RuleImpact::Minor,
    check: Check::Change(check),
    in_change: ChangeRole::Repository,
    ..Rule::DEFAULT
};

/// The endings of files that hold nothing but settings.
const SETTINGS: [&str; 9] =
    ["alloy", "cfg", "cnf", "conf", "hcl", "ini", "properties", "rules", "vcl"];

/// The endings of files that hold settings or any other data.
const DATA: [&str; 8] = ["config", "env", "json", "template", "toml", "xml", "yaml", "yml"];

/// Reports the services whose bind-mounted configuration files have changed. The spec only has the path of such a
/// file, so editing it restarts nothing.
fn check(diff: &Diff, deployment: &StackOnCluster, context: &mut RuleContext) {
    let swarm = context.swarm_selection();
    let change = context.change_facts();
    for (key, files) in change.files.iter().flat_map(|it| &it.stale_configs) {
        let Some(service) = deployment.stack.service(key) else { continue };
        let (subject, noun) = match &files[..] {
            [only] => (format!("{} has", backticked_path(only)), "file"),
            _ => (
                format!("{} have", backticked_short_list(files.iter().map(String::as_str))),
                "files",
            ),
        };
        let message = format!(
            "{subject} changed, but {} will not restart, and might keep the old {noun}",
            backticked_name(service)
        );

        let finding = context
            .report_known_part(service.key("volumes").unwrap_or(service.name.place), message);
        finding.service = Some(key.clone());
        if files.iter().any(|it| is_mounted_alone(it, service)) {
            finding
                .note("A reload is not enough, because the file is mounted without its directory.");
        }

        let guessed_stack = unconfirmed_stack_name(diff, deployment.stack);
        let hint = stack_placeholder_hint(guessed_stack);
        let help = SuggestedAction::Restart(Workload::of(service, deployment.stack))
            .help_with_caveats(Help::naming(key, |key| {
                let restart = SuggestedCommand::docker(&swarm, "service update --force")
                    .service(&Namespace(deployment.name).qualify(key), guessed_stack);
                format!("run `{restart}` after the deploy{hint}")
            }));
        finding.help(help.or("use a config with a new name"));
    }
}

/// Whether a service has a mount whose source is this file.
fn is_mounted_alone(file: &str, service: &Service) -> bool {
    let mut sources = service.volumes.iter().flat_map(|it| &it.source);
    sources.any(|it| Path::new(&it.value).file_name() == Path::new(file).file_name())
}

/// A file that a service gets through a bind mount.
pub struct MountedFile<'a> {
    pub service: &'a Named<Service>,
    /// Its path in the container.
    pub target: String,
    /// Whether it is mounted without its directory. The container then misses a replacement, such as Git makes.
    pub is_alone: bool,
    /// Its absolute path in `tree`.
    pub path: &'a Path,
    pub tree: &'a dyn Files,
}

/// What becomes of an edit to a mounted file if the spec of its service stays the same.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ConfigUptake {
    /// It needs no restart.
    Applied,
    /// The tasks may keep the old settings.
    Stale,
    Unknown,
}

impl MountedFile<'_> {
    /// Returns whether an edit to this bind-mounted file takes effect although the spec of its service stays the same.
    pub fn uptake(&self, stack: &Stack) -> ConfigUptake {
        // There is no task that could keep the old content.
        if known_replica_count(self.service) == Some(0) {
            return ConfigUptake::Applied;
        }
        if let Some(uptake) = self.by_reloading(stack) {
            return uptake;
        }

        if !self.is_config() {
            // On a developer's machine, a mounted file that is no configuration is taken for source code that is
            // picked up without a restart.
            let is_source_code = stack.context.nodes.are_for_development();
            return if is_source_code { ConfigUptake::Applied } else { ConfigUptake::Unknown };
        }
        // A tag that only the deploy knows is probably new each time.
        let may_restart = self.service.image.iter().any(|it| it.place.is_unset());
        if may_restart { ConfigUptake::Unknown } else { ConfigUptake::Stale }
    }

    /// Whether the program obeys a request to `/-/reload`. Prometheus needs an option for that.
    pub fn accepts_reload_request(&self, stack: &Stack) -> bool {
        let is_prometheus = known_or_base(self.service, stack)
            .is_some_and(|it| it.name().rsplit('/').next() == Some("prometheus"));
        // An image that is built here can have the option in its Dockerfile.
        let may_have_option = is_built(self.service, stack)
            || command_line(self.service)
                .any(|it| it.contains("--web.enable-lifecycle") || could_be_anything(it));
        !is_prometheus || may_have_option
    }

    /// Returns whether an edit takes effect because the program reads the file again by itself. Returns `None` if no
    /// such reload is expected.
    fn by_reloading(&self, stack: &Stack) -> Option<ConfigUptake> {
        // Git replaces a file instead of editing it, and a task that mounts only that file keeps seeing the old one.
        if self.is_alone {
            return None;
        }

        // For Traefik, its options decide which files it watches.
        if let Some(proxy) = proxy_of(self.service, stack) {
            return if proxy.watches_target(&self.target) {
                // It applies new routes at once, but the outcome is in doubt if we could not read the file.
                let is_text_unknown = proxy.unread.contains(&self.target);
                Some(if is_text_unknown { ConfigUptake::Unknown } else { ConfigUptake::Applied })
            } else if proxy.files.contains(&self.target) {
                // It loads this file only at its start, as it does `traefik.yml`.
                None
            } else {
                Some(ConfigUptake::Unknown)
            };
        }

        let mut reloads = known_or_base(self.service, stack)?.program().reloads.iter();
        let reload = reloads.find(|it| self.is_covered_by(it))?;
        Some(if reload.is_uncertain { ConfigUptake::Unknown } else { ConfigUptake::Applied })
    }

    /// Whether this file is among those that the running program reads again, according to one `reload` entry of the
    /// table of known programs. The entry can require an option that turns the reloading on.
    fn is_covered_by(&self, reload: &Reload) -> bool {
        // A short option such as `-w` must be a whole word, or it would match `--web`. A longer one can be part of a
        // word, as `auto-reload` is of `--enable-feature=auto-reload-config`.
        let is_option = |word: &str| {
            reload
                .options
                .iter()
                .any(|it| word == it || (it.len() > "-w".len() && word.contains(it)))
        };
        let is_enabled = reload.options.is_empty()
            || command_line(self.service).any(|it| it.split_whitespace().any(is_option));

        let is_watched = || {
            self.target.ends_with(&reload.suffix)
                && !reload.except.iter().any(|it| self.target.contains(it))
        };
        // By default, Prometheus reloads its targets but not its rules. Both can be YAML files, but only the targets
        // are a list.
        is_enabled && is_watched() && (!reload.is_list || self.is_yaml_list())
    }

    fn is_yaml_list(&self) -> bool {
        let text = self
            .tree
            .read(self.path)
            .ok()
            .and_then(|it| FileKind::Other.decode(&it).ok())
            .unwrap_or_default();
        yaml::parse(SourceId::default(), &text).root.as_list().is_some()
    }

    /// Whether its name and its place show that it holds settings.
    pub fn is_config(&self) -> bool {
        let directory = self.target.rsplit_once('/').map_or("", |(directory, _)| directory);
        let is_among_settings =
            directory.split('/').any(|it| it == "etc" || it.starts_with("conf"));
        match file_extension(&self.target) {
            Some(ending) if DATA.contains(&ending) => self.is_alone || is_among_settings,
            Some(ending) => SETTINGS.contains(&ending),
            None => is_among_settings,
        }
    }
}
