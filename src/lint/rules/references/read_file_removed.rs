//! Detects a change that removes a secret or a config whose path another config of the service still names.
//!
//! ## Why
//!
//! A secret without a `target` is mounted under its own name, so a rotation to a new name moves the file. A program
//! whose settings still have the old path can't read it, and often exits.
//!
//! ## Example
//!
//! The key moves from `/etc/tls/site.key` to `/run/secrets/site_key_2`, but nginx still looks at the old path.
//!
//! ```text site.conf
//! server { listen 443 ssl; ssl_certificate_key /etc/tls/site.key; }
//! ```
//!
//! ```text old/site.conf
//! server { listen 443 ssl; ssl_certificate_key /etc/tls/site.key; }
//! ```
//!
//! ```yaml old.yml
//! services:
//!   proxy:
//!     image: nginx:1.28
//!     configs: [{source: site, target: /etc/nginx/conf.d/default.conf}]
//!     secrets: [{source: site_key, target: /etc/tls/site.key}]
//! configs:
//!   site: {name: site-1, file: ./site.conf}
//! secrets:
//!   site_key: {external: true}
//! ```
//!
//! ```yaml bad
//! services:
//!   proxy:
//!     image: nginx:1.28
//!     configs: [{source: site, target: /etc/nginx/conf.d/default.conf}]
//!     secrets: [site_key_2]
//! configs:
//!   site: {name: site-1, file: ./site.conf}
//! secrets:
//!   site_key_2: {external: true}
//! ```
//!
//! ## Fix
//!
//! Keep the path with `target`, or change the config in the same deploy.
//!
//! ```yaml good
//! services:
//!   proxy:
//!     image: nginx:1.28
//!     configs: [{source: site, target: /etc/nginx/conf.d/default.conf}]
//!     secrets: [{source: site_key_2, target: /etc/tls/site.key}]
//! configs:
//!   site: {name: site-1, file: ./site.conf}
//! secrets:
//!   site_key_2: {external: true}
//! ```
//!
//! ## Details
//!
//! Scripts and comments are skipped. So is a file that the Dockerfile copies into the image, or that its start script
//! names. An image that changes, or whose name has an unknown variable, might have any file outside `/run/secrets`.
//! `secret-file-path-mismatch` reports a path in that directory if only one service has the config.
//!
//! ## Source
//!
//! Docker's manual, "Manage sensitive data with Docker secrets", section "Rotate a secret".

use swarm_plan_core::plan::diff::Diff;
use swarm_plan_core::source::Named;
use swarm_plan_core::stack::{Service, Stack};
use swarm_plan_core::swarm::spec::ContainerSpec;

use crate::behavior::files::may_exist;
use crate::behavior::message_format::{backticked, backticked_path};
use crate::behavior::services::{backticked_name, resolved_image_text};
use crate::behavior::subject::FindingSubject;
use crate::rules::framework::assumption::Assumption;
use crate::rules::framework::diagnostic::Severity;
use crate::rules::framework::finding::Help;
use crate::rules::framework::rule::{
    Check, Group, Rule, RuleContext, RuleImpact, RuleTag, StackOnCluster,
};
use crate::rules::shared::named_files::{SECRETS, is_shared, missing_files, settings_with};

pub(crate) const RULE: Rule = Rule {
    id: "read-file-removed",
    summary: "change removes a file that a config still names",
    group: Group::References,
    severity: Severity::Warning,
    impact: RuleImpact::Breaks,
    check: Check::Change(check),
    tags: &[RuleTag::CutsServiceOff],
    ..Rule::DEFAULT
};

/// The ends of paths at which images have a file of their own, which a config only replaces.
const IN_IMAGES: [&str; 5] =
    ["/ca-certificates.crt", "/conf.d/default.conf", "/fastcgi.conf", "/mime.types", "_params"];

/// Reports the secrets and configs that a change takes away from a service, if a file that it mounts still has their
/// paths.
fn check(diff: &Diff, deployment: &StackOnCluster, context: &mut RuleContext) {
    let stack = deployment.stack;
    for change in diff.changes().filter(|it| !it.fields.is_empty()) {
        let Some(service) = change.key.as_ref().and_then(|it| stack.service(it)) else { continue };
        let Some(old) = diff.running.service(&change.name) else { continue };

        // A tag such as `${TAG}` can mean another image in each deploy.
        let keeps_image = resolved_image_text(service).is_some()
            && !change.fields.iter().any(|it| it.path == "TaskTemplate.ContainerSpec.Image");
        for path in file_targets(&old.spec.task_template.container_spec) {
            // Outside `/run/secrets`, a new image may bring the file. And the config may only have hidden one that is
            // common in images, such as `mime.types`.
            let may_be_in_image = !path.starts_with(SECRETS)
                && (!keeps_image || IN_IMAGES.iter().any(|it| path.ends_with(it)));
            if !may_be_in_image && !may_exist(service, &path) {
                report_mentions(&path, service, stack, context);
            }
        }
    }
}

/// Returns the absolute paths of the secrets and configs of a container.
fn file_targets(container: &ContainerSpec) -> Vec<String> {
    let secrets = container.secrets.iter().filter_map(|it| Some((SECRETS, it.file.as_ref()?)));
    let configs = container.configs.iter().filter_map(|it| Some(("/", it.file.as_ref()?)));
    let paths = secrets.chain(configs).map(|(directory, file)| {
        if file.name.starts_with('/') {
            file.name.clone()
        } else {
            format!("{directory}{}", file.name)
        }
    });
    paths.collect()
}

/// Reports each mounted file of a service whose settings name `path`, which the change removes from the container.
fn report_mentions(path: &str, service: &Named<Service>, stack: &Stack, context: &mut RuleContext) {
    for file in settings_with(path, service, stack) {
        // `secret-file-path-mismatch` reports a path in `/run/secrets`, unless several services mount the file.
        let has_other_rule = path.starts_with(SECRETS) && !is_shared(&file, stack);
        let mention =
            missing_files(path, &file, service, stack).into_iter().find(|it| it.path == path);
        let Some(mention) = mention.filter(|_| !has_other_rule) else { continue };

        let message = format!(
            "{} still names {}, which this change takes away from {}",
            backticked(file.name()),
            backticked_path(path),
            backticked_name(service)
        );
        let subject = FindingSubject::named(&format!("{} {path}", service.name.value));
        // The program might not use that setting, or go on without the file.
        let draft = context.draft().assuming(Assumption::Likely).with_subject(subject);
        let finding = draft.report(file.place, message);
        finding.service = Some(service.name.value.clone());
        finding
            .note(format!("This is in line {} of {}.", mention.line, backticked(file.name())))
            .help(
                Help::naming(&backticked_path(path), |it| {
                    format!("mount a file at {it} again, with `target`")
                })
                .or("change that line in the same deploy; a changed config needs a new name"),
            );
    }
}
