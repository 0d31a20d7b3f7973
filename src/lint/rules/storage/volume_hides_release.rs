//! Detects a named volume that covers the program of an image.
//!
//! ## Why
//!
//! Docker copies the image's files into a volume only while that is empty. If the volume covers the program, the first
//! release stays in it. Later deploys succeed and show the new image, but the tasks still run the old program.
//!
//! ## Example
//!
//! ```text Dockerfile
//! FROM debian:13-slim
//! COPY server /app/server
//! CMD ["/app/server"]
//! ```
//!
//! ```yaml bad also key-ignored
//! services:
//!   api:
//!     image: example/api:1.4
//!     build: .
//!     volumes: ["state:/app"]
//!     deploy: {placement: {constraints: [node.hostname == w1]}}
//! volumes:
//!   state: {}
//! ```
//!
//! ## Fix
//!
//! Mount only the directory that has the data. If the service is deployed, first copy that directory from the old
//! volume into the new one.
//!
//! ```yaml good
//! services:
//!   api:
//!     image: example/api:1.4
//!     build: .
//!     volumes: ["data:/app/data"]
//!     deploy: {placement: {constraints: [node.hostname == w1]}}
//! volumes:
//!   data: {}
//! ```
//!
//! ## Details
//!
//! The rule reports a volume only if the stage that is built copies the file that it runs to a path below the mount. It
//! skips a service whose command or start script might copy files, calls another script, or can't be read.
//!
//! It also skips a volume that something else might fill:
//!
//! - an external one, or one with driver options
//! - one that the deploy script removes, or mounts with `docker run`
//! - one that another service can write to, at another path or with another image that isn't a known proxy
//!
//! ## Source
//!
//! Docker's manual, "Volumes", section "Mounting a volume over existing data".

use swarm_plan_core::image::build::may_equal;
use swarm_plan_core::image::{Kind, recognize_image};
use swarm_plan_core::source::Named;
use swarm_plan_core::stack::model::{Mount, Text, text};
use swarm_plan_core::stack::{Service, Stack};

use crate::behavior::built_start::BuiltStart;
use crate::behavior::calls::config::mounts::ContainerMounts;
use crate::behavior::message_format::{backticked, backticked_path};
use crate::behavior::mounts::{
    find_volume_declaration, has_unknown_target, innermost_mount, is_writable, local_volume,
};
use crate::behavior::services::{backticked_name, command_line};
use crate::rules::advice::SuggestedAction;
use crate::rules::framework::diagnostic::Severity;
use crate::rules::framework::rule::{Check, Group, Rule, RuleContext, RuleImpact};

pub(crate) const RULE: Rule = Rule {
    id: "volume-hides-release",
    summary: "volume keeps the program of the first release",
    group: Group::Storage,
    severity: Severity::Warning,
    impact: RuleImpact::Breaks,
    check: Check::Service(check),
    ..Rule::DEFAULT
};

/// Programs with which a container can bring a new release into a volume.
const COPYING: [&str; 10] =
    ["cp", "curl", "git", "install", "ln", "mv", "rsync", "tar", "unzip", "wget"];

/// Reports a named volume that covers the program of an image that is built here, as `state:/app` covers `/app/server`.
fn check(service: &Named<Service>, stack: &Stack, context: &mut RuleContext) {
    // A mount whose target is unknown might be the one that provides the program.
    if service.volumes.is_empty() || has_unknown_target(service) {
        return;
    }
    // A start command that runs `cp`, `rsync` or the like may bring each new release into the volume.
    let start = BuiltStart::of(service, stack).filter(|it| !it.mentions(&COPYING));
    let Some(start) = start else { return };
    // Count a program as part of a release only if the Dockerfile copies it into the image.
    let program = start.program_file().filter(|it| start.dockerfile.layout.has_copy_at(it));
    let Some(program) = program else { return };

    // A config or a secret at the program's path takes precedence over the volume.
    let is_config =
        ContainerMounts::of(service, stack).holder(&program).is_some_and(|it| it.is_file);
    let Some(mount) = innermost_mount(service, &program).filter(|_| !is_config) else { return };
    let Some(volume) = filled_once(mount, service, stack) else { return };

    let message = format!(
        "the volume {} covers {}, so {} will keep running its first release",
        backticked(volume),
        backticked_path(&program),
        backticked_name(service)
    );
    context
        .report(mount.place, message)
        .note("Docker fills a volume from the image only while it is empty.")
        .help(
            SuggestedAction::ReplaceMount
                .help_with_caveats("mount a new volume only at the directory that has the data"),
        );
}

/// Returns the volume of a `mount` if it outlasts a release, and gets its files only from the image.
fn filled_once<'a>(mount: &'a Mount, service: &Named<Service>, stack: &Stack) -> Option<&'a Text> {
    let volume = local_volume(mount, stack)?;
    let name = find_volume_declaration(stack, volume)?.value.name.as_ref();
    // A name such as `app-${TAG}` gives each release its own volume.
    let is_per_release = name.into_iter().chain([volume]).any(|it| it.place.is_interpolated());
    let is_copied = mount.volume.as_ref().is_none_or(|it| !it.nocopy);

    let full_name = name.map_or_else(|| format!("*_{}", volume.value), |it| it.value.clone());
    let mut others = stack.services.iter().filter(|it| it.name.value != service.name.value);
    let is_renewed =
        stack.context.builds.changed_volumes.iter().any(|it| may_equal(it, &full_name))
            || others.any(|it| may_fill(it, mount, service));
    (is_copied && !is_per_release && !is_renewed).then_some(volume)
}

/// Whether an `other` service might write a release into the volume that a `service` has as this `mount`.
fn may_fill(other: &Service, mount: &Mount, service: &Service) -> bool {
    let image = text(other.image.as_ref());
    // A web server only serves the files, whereas an image such as git-sync replaces them.
    let is_proxy = recognize_image(image).is_some_and(|it| it.product.kind == Kind::Proxy);
    let has_other_program = image != text(service.image.as_ref()) && !is_proxy;
    let has_copy_command =
        command_line(other).flat_map(|it| it.split_whitespace()).any(|it| COPYING.contains(&it));

    let is_writer =
        |it: &&Mount| text(it.source.as_ref()) == text(mount.source.as_ref()) && is_writable(it);
    // At another target, even the same image sees both its own new program and the volume, and can copy between them.
    other.volumes.iter().filter(is_writer).any(|it| {
        has_other_program
            || has_copy_command
            || text(it.target.as_ref()) != text(mount.target.as_ref())
    })
}
