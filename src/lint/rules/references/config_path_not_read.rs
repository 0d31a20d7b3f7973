//! Detects a config that is mounted at a path which the image doesn't read.
//!
//! ## Why
//!
//! Some images look for their configuration at one fixed path, and others only read a file that you
//! name in the command. If the file is anywhere else, the program silently starts with its default
//! settings. A config without a `target` is mounted at `/NAME`, where these images never look by
//! default.
//!
//! ## Example
//!
//! The Redis image doesn't look for `redis.conf`, so this service ignores its config.
//!
//! ```yaml bad
//! services:
//!   cache:
//!     image: redis:8.2
//!     configs: [{source: redis, target: /usr/local/etc/redis/redis.conf}]
//! configs:
//!   redis: {external: true}
//! ```
//!
//! ## Fix
//!
//! Mount the config where the image expects it, or pass its path in the command. Redis only reads a
//! file that is named in the command:
//!
//! ```yaml good
//! services:
//!   cache:
//!     image: redis:8.2
//!     command: [redis-server, /usr/local/etc/redis/redis.conf]
//!     configs: [{source: redis, target: /usr/local/etc/redis/redis.conf}]
//! configs:
//!   redis: {external: true}
//! ```
//!
//! ## Source
//!
//! The pages of the images on Docker Hub, and their Dockerfiles.

use swarm_plan_core::image::{ConfigRemedy, config_location, unread};
use swarm_plan_core::source::{Named, ValueLocation};
use swarm_plan_core::stack::field::FieldValue;
use swarm_plan_core::stack::model::{FileReference, Text, text};
use swarm_plan_core::stack::{Service, Stack};

use crate::behavior::files::{config_path, secret_path};
use crate::behavior::message_format::backticked_path;
use crate::behavior::mounts::{data_mount, file_extension, has_unknown_target, path_contains};
use crate::behavior::services::{command_line, recognized_image, resolved_image_text};
use crate::rules::framework::diagnostic::Severity;
use crate::rules::framework::edit::{Patch, YamlFragment, to_yaml_scalar};
use crate::rules::framework::finding::{Finding, Stated};
use crate::rules::framework::rule::{Check, Group, Rule, RuleContext, RuleImpact};

pub(crate) const RULE: Rule = Rule {
    id: "config-path-not-read",
    summary: "image does not read a config at this path",
    group: Group::References,
    severity: Severity::Warning,
    impact: RuleImpact::Breaks,
    check: Check::Several(&[Check::Service(check), Check::Service(check_default_target)]),
    ..Rule::DEFAULT
};

/// Reports a config or secret at a path that a well-known image doesn't read, such as a `redis.conf` that the command
/// doesn't name.
fn check(service: &Named<Service>, stack: &Stack, context: &mut RuleContext) {
    let Some(image) = resolved_image_text(service) else { return };
    let configs = service.configs.iter().map(|it| (it, config_path(it)));
    let secrets = service.secrets.iter().map(|it| (it, secret_path(it)));
    for (reference, target) in configs.chain(secrets) {
        let at = reference.target.as_ref().map_or(reference.place, |it| it.place);
        // A path with an unknown variable may be right, and a command or a variable can point the program at any path.
        if at.is_unset() || is_named(service, &target) {
            continue;
        }
        let Some(reason) = unread(&image.value, &target) else { continue };
        if may_be_included(service, &target, reason, stack) {
            continue;
        }

        let patch = match reason {
            ConfigRemedy::Path(usual) => moved(reference, usual, context),
            ConfigRemedy::Command | ConfigRemedy::End(_) => None,
        };
        let finding = report(at, &target, reason, context);
        finding.fix(Patch::risky(patch, "use the path that the image reads"));
    }
}

/// Reports configs without a `target`, for an image that is known to look elsewhere. `configs: [site]` is mounted
/// at `/site`, which the program only reads if a setting or another file names it.
fn check_default_target(service: &Named<Service>, stack: &Stack, context: &mut RuleContext) {
    if service.configs.is_empty() {
        return;
    }
    let Some(image) = resolved_image_text(service) else { return };
    let Some(usual_location) = config_location(&image.value) else { return };
    // The configs may be read after all: another of the user's files, a setting, or an image whose name has an unknown
    // variable can point to them.
    if has_other_files(service, stack)
        || is_unknown(image, stack)
        || may_name_config(service, stack)
    {
        return;
    }

    let sources = service.configs.iter().filter_map(|it| it.source.as_ref());
    for source in sources.filter(|it| !is_unknown(it, stack)) {
        let target = format!("/{}", source.value);
        let is_defined = stack.configs.iter().any(|it| it.name.value == source.value);
        // An undeclared config has its own error. The main check of this rule reports the paths for which `unread` has
        // a more specific reason.
        if !is_defined || unread(&image.value, &target).is_some() {
            continue;
        }

        let help = match usual_location {
            // The image has no usual location, and only reads a file that its command names.
            "" => format!("add the path to the command: {}", backticked_path(&target)),
            _ => format!("add `target`; the image reads `{usual_location}`"),
        };
        context
            .report(source, format!("the image does not read {}", backticked_path(&target)))
            .note("A config without `target` is mounted in `/`.")
            .help(help);
    }
}

fn is_unknown(value: &Text, stack: &Stack) -> bool {
    value.place.is_unset() || stack.is_unknown(value.span())
}

/// Whether the container gets files from the user besides its data and the configs without a `target`.
fn has_other_files(service: &Named<Service>, stack: &Stack) -> bool {
    let has_target = |config: &FileReference| {
        config.target.as_ref().is_some_and(|it| is_unknown(it, stack) || !it.value.is_empty())
    };
    let data = recognized_image(service).and_then(|config| data_mount(service, &config));

    service.configs.iter().any(has_target)
        || service.secrets.iter().any(|it| text(it.target.as_ref()).starts_with('/'))
        || service.volumes.len() > usize::from(data.is_some())
        || stack.images.is_built(service)
}

/// Whether the command, a variable or the health check may name one of the configs.
fn may_name_config(service: &Service, stack: &Stack) -> bool {
    let values = service.environment.iter().filter_map(|it| it.value.as_ref());
    let test = service.healthcheck.iter().flat_map(|it| &it.test);
    let mut texts = command_line(service).chain(values).chain(test);

    let sources = service.configs.iter().filter_map(|it| it.source.as_ref());
    let names_config = |word: &Text| sources.clone().any(|name| word.value.contains(&name.value));
    texts.any(|it| is_unknown(it, stack) || names_config(it))
}

/// Whether the command or a variable names the file or its directory.
fn is_named(service: &Service, target: &str) -> bool {
    let folder = target.rsplit_once('/').map_or("", |(folder, _)| folder);
    let has_path = |word: &Text| {
        word.value.contains(target) || (folder.len() > 1 && word.value.contains(folder))
    };
    let mut words = service.command.iter().chain(&service.entrypoint).flatten();
    words.any(|it| FieldValue::of(it).is_unknown() || has_path(it))
        || service.environment.iter().any(|variable| {
            let value = FieldValue::of(&variable.value);
            variable.value.as_ref().is_some_and(has_path)
                || (value.is_unknown() && may_hold_path(&variable.name))
        })
}

/// Whether a variable is named like one that leads a program to its configuration, unlike `TZ` or `DB_PASSWORD`.
fn may_hold_path(name: &str) -> bool {
    const WORDS: [&str; 10] =
        ["ARG", "CFG", "CONF", "DIR", "FILE", "FLAG", "HOME", "OPT", "PATH", "SETTING"];

    let name = name.to_ascii_uppercase();
    WORDS.iter().any(|it| name.contains(it))
}

/// Whether the file at `target`, which the image doesn't read by itself, may be included by another mounted file that
/// it does read. `reason` is what the image would need in order to read `target` directly.
fn may_be_included(service: &Service, target: &str, reason: ConfigRemedy, stack: &Stack) -> bool {
    // A mount whose target has an unknown variable may be the main config file.
    if has_unknown_target(service) {
        return true;
    }

    let mounts =
        service.volumes.iter().filter_map(|it| it.target.as_ref()).map(|it| it.value.clone());
    let files =
        service.configs.iter().map(config_path).chain(service.secrets.iter().map(secret_path));
    let mut others = files.chain(mounts).filter(|it| it != target);

    match reason {
        // The image reads one `usual` path. Another mount may supply that file, or the one that the command names
        // instead.
        ConfigRemedy::Path(usual) => others.any(|it| {
            it == usual || is_settings_in_command(&it, service) || holds_settings(&it, service)
        }),
        // The image only reads a file that the command names.
        ConfigRemedy::Command => others.any(|it| is_settings_in_command(&it, service)),
        // The image reads the files in a directory that have a certain extension, and those can load others.
        ConfigRemedy::End(_) => {
            let (directory, name) = target.rsplit_once('/').unwrap_or_default();
            let is_mentioned =
                stack.context.config_texts.contents.values().any(|it| it.contains(name));
            is_mentioned || others.any(|other| may_load(&other, directory, name))
        }
    }
}

/// Whether `path` is a file of settings that the command names.
fn is_settings_in_command(path: &str, service: &Service) -> bool {
    let is_settings = matches!(file_extension(path), Some("cfg" | "conf" | "yaml" | "yml"))
        || path.ends_with("Caddyfile");
    is_settings && command_line(service).any(|it| it.value.contains(path))
}

/// Whether an option such as `--config=FILE` names a file in `directory`.
fn holds_settings(directory: &str, service: &Service) -> bool {
    command_line(service)
        .filter_map(|it| it.strip_prefix("--config")?.split_once('='))
        .any(|(_, file)| path_contains(directory, file))
}

/// Whether the file at `other` may load the file `name` in `directory`.
fn may_load(other: &str, directory: &str, name: &str) -> bool {
    // nginx reads certificates and snippets.
    if other.ends_with("/nginx.conf") {
        return true;
    }

    // Scripts for the first start load data, or copy settings into the data directory.
    match file_extension(name) {
        Some("backup" | "csv" | "dump" | "json" | "tsv") => path_contains(directory, other),
        Some("conf") => file_extension(other) == Some("sh") && path_contains(directory, other),
        _ => false,
    }
}

/// Returns a patch that sets the `target` of a config or secret.
fn moved(reference: &FileReference, target: &str, context: &RuleContext) -> Option<Patch> {
    if let Some(written) = &reference.target {
        return context.literal_entry_at(written.span())?.replace(target);
    }
    let site = context.editable_entry_at(reference.place.span)?;
    match site.node().as_text() {
        Some(name) => {
            site.write(&format!("{{source: {}, target: {target}}}", to_yaml_scalar(name)))
        }
        None => site.insert(&["target"], YamlFragment::text(target)),
    }
}

/// Reports that the image doesn't read the file at `target`. `reason` is what it would need in order to read it.
fn report<'f>(
    at: ValueLocation,
    target: &str,
    reason: ConfigRemedy,
    context: &'f mut RuleContext,
) -> &'f mut Finding<Stated> {
    let help = match reason {
        ConfigRemedy::Path(usual) => format!("use the path `{usual}`"),
        ConfigRemedy::Command => {
            format!("add the path to the command: {}", backticked_path(target))
        }
        // The image would run any file with this ending, and stop if that fails.
        ConfigRemedy::End(".sh") => {
            "give a script a file extension such as `.sh`; mount other files elsewhere".to_owned()
        }
        ConfigRemedy::End(end) => format!("use a name that ends in `{end}`"),
    };
    context.report(at, format!("the image does not read {}", backticked_path(target))).help(help)
}
