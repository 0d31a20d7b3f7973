//! Image does not read a config at this path.
//!
//! ## Why
//!
//! The program starts with its default settings and prints no error. Each image looks for its file at one path,
//! or only reads a file that the command names. A config without `target` is the file `/NAME`, which these images
//! never read by themselves.
//!
//! ## Example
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

use swarm_plan_core::image::{Unread, config_location, unread};
use swarm_plan_core::source::{Named, Place};
use swarm_plan_core::stack::field::Field;
use swarm_plan_core::stack::model::{FileReference, Text, text};
use swarm_plan_core::stack::{Service, Stack};

use crate::models::files::{config_path, secret_path};
use crate::models::mounts::{data_mount, ending, has_unknown_target, holds};
use crate::models::services::{command_line, image, known};
use crate::models::words::path;
use crate::rules::framework::diagnostic::{Diagnostic, Severity};
use crate::rules::framework::edit::{New, Patch, quoted};
use crate::rules::framework::rule::{Check, Findings, Group, Preset, Rule, Traits};

pub(crate) const RULE: Rule = Rule {
    id: "config-path-not-read",
    summary: "image does not read a config at this path",
    group: Group::References,
    severity: Severity::Warning,
    preset: Preset::Default,
    check: Check::Several(&[Check::Service(check), Check::Service(check_default_target)]),
    ..Rule::USUAL
};

pub(crate) const TRAITS: Traits = Traits::BREAKS;

fn check(service: &Named<Service>, stack: &Stack, found: &mut Findings) {
    let Some(image) = image(service) else { return };
    let configs = service.configs.iter().map(|it| (it, config_path(it)));
    let secrets = service.secrets.iter().map(|it| (it, secret_path(it)));
    for (reference, target) in configs.chain(secrets) {
        let at = reference.target.as_ref().map_or(reference.place, |it| it.place);
        if at.is_unset() || is_named(service, &target) {
            continue;
        }
        let Some(reason) = unread(&image.value, &target) else { continue };
        if may_be_included(service, &target, reason, stack) {
            continue;
        }

        let patch = match reason {
            Unread::Path(usual) => moved(reference, usual, found),
            Unread::Command | Unread::End(_) => None,
        };
        let finding = report(at, &target, reason, found);
        finding.fix(Patch::risky(patch, "use the path that the image reads"));
    }
}

/// Reports configs without a `target` that nothing can lead the program to.
fn check_default_target(service: &Named<Service>, stack: &Stack, found: &mut Findings) {
    if service.configs.is_empty() {
        return;
    }
    let Some(image) = image(service) else { return };
    let Some(usual) = config_location(&image.value) else { return };
    // A file that the program does read can name the others.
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
        if !is_defined || unread(&image.value, &target).is_some() {
            continue;
        }

        let help = match usual {
            "" => format!("add the path to the command: {}", path(&target)),
            _ => format!("add `target`; the image reads `{usual}`"),
        };
        found
            .report(source, format!("the image does not read {}", path(&target)))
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
    let data = known(service).and_then(|config| data_mount(service, &config));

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
    let words = service.command.iter().chain(&service.entrypoint).flatten();
    let values = service.environment.iter().filter_map(|it| it.value.as_ref());
    words.chain(values).any(|word| {
        Field::of(word).is_unknown()
            || word.value.contains(target)
            || folder.len() > 1 && word.value.contains(folder)
    })
}

/// Whether another file of the service, which the program does read, can include the file.
fn may_be_included(service: &Service, target: &str, reason: Unread, stack: &Stack) -> bool {
    let (directory, name) = target.rsplit_once('/').unwrap_or_default();
    let mounts =
        service.volumes.iter().filter_map(|it| it.target.as_ref()).map(|it| it.value.clone());
    let files =
        service.configs.iter().map(config_path).chain(service.secrets.iter().map(secret_path));
    let mut others = files.chain(mounts).filter(|it| it != target);

    let is_in_command = |path: &str| {
        let is_settings = matches!(ending(path), Some("cfg" | "conf" | "yaml" | "yml"))
            || path.ends_with("Caddyfile");
        is_settings && command_line(service).any(|it| it.value.contains(path))
    };
    if has_unknown_target(service) {
        return true;
    }

    match reason {
        Unread::Path(usual) => {
            // The command can also name a file in a mounted directory.
            let has_settings = |directory: &str| {
                command_line(service)
                    .filter_map(|it| it.strip_prefix("--config")?.split_once('='))
                    .any(|(_, file)| holds(directory, file))
            };
            others.any(|it| it == usual || is_in_command(&it) || has_settings(&it))
        }
        Unread::Command => others.any(|it| is_in_command(&it)),
        Unread::End(_) => {
            // Scripts for the first start load data, and nginx reads certificates and snippets.
            let is_data = matches!(ending(name), Some("backup" | "csv" | "dump" | "json" | "tsv"));
            // Such a script can also copy settings into the data directory.
            let can_copy = |it: String| ending(&it) == Some("sh") && holds(directory, &it);
            stack.surroundings.config_contents.values().any(|it| it.contains(name))
                || ending(name) == Some("conf") && others.clone().any(can_copy)
                || others.any(|it| it.ends_with("/nginx.conf") || is_data && holds(directory, &it))
        }
    }
}

/// Returns a patch that sets the `target` of a config or secret.
fn moved(reference: &FileReference, target: &str, found: &Findings) -> Option<Patch> {
    if let Some(written) = &reference.target {
        return found.site(written.span())?.replace(target);
    }
    let site = found.site(reference.place.span)?;
    match site.node().as_text() {
        Some(name) => site.write(&format!("{{source: {}, target: {target}}}", quoted(name))),
        None => site.insert(&["target"], New::text(target)),
    }
}

fn report<'f>(
    at: Place,
    target: &str,
    reason: Unread,
    found: &'f mut Findings,
) -> &'f mut Diagnostic {
    let help = match reason {
        Unread::Path(usual) => format!("use the path `{usual}`"),
        Unread::Command => format!("add the path to the command: {}", path(target)),
        // The image would run any file with this ending, and stop if that fails.
        Unread::End(".sh") => {
            "give a script the ending of its language, such as `.sh`; mount other files elsewhere"
                .to_owned()
        }
        Unread::End(end) => format!("use a name that ends in `{end}`"),
    };
    found.report(at, format!("the image does not read {}", path(target))).help(help)
}
