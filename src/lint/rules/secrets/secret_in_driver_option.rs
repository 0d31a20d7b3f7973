//! Detects a password, token or key that is written in plain text in a driver option.
//!
//! ## Why
//!
//! Docker displays the options of logging, volume and network drivers in plain text. For example,
//! `docker volume inspect` reveals a volume's options on every node that has the volume. Using a variable keeps the
//! secret out of your repository, but Docker still displays its value.
//!
//! ## Example
//!
//! ```yaml bad
//! services:
//!   web:
//!     image: nginx:1.27
//!     volumes: [share:/srv]
//! volumes:
//!   share:
//!     driver_opts:
//!       type: cifs
//!       o: username=shop,password=Rb4-nWc85JhY
//!       device: //nas/share
//! ```
//!
//! ## Fix
//!
//! Docker can't read the credentials for a CIFS share from a file. Instead, mount the share on each node with
//! `credentials=FILE` in `/etc/fstab`, and point the volume to that directory, which is `/mnt/share` here:
//!
//! ```yaml good
//! services:
//!   web:
//!     image: nginx:1.27
//!     volumes: [share:/srv]
//! volumes:
//!   share:
//!     driver_opts:
//!       type: none
//!       o: bind
//!       device: /mnt/share
//! ```
//!
//! ## Source
//!
//! [Manage sensitive data with Docker secrets](https://docs.docker.com/engine/swarm/secrets/).
//! Reported in docker/cli#2802.

use swarm_plan_core::source::Named;
use swarm_plan_core::stack::Stack;
use swarm_plan_core::stack::exposure::{Exposure, Section};
use swarm_plan_core::stack::model::Text;

use crate::rules::advice::SuggestedAction;
use crate::rules::framework::diagnostic::Severity;
use crate::rules::framework::finding::Help;
use crate::rules::framework::rule::{Check, Group, Rule, RuleContext, RuleImpact};
use crate::rules::secrets::leak::report;

pub(crate) const RULE: Rule = Rule {
    id: "secret-in-driver-option",
    summary: "driver option contains a secret in plain text",
    group: Group::Secrets,
    severity: Severity::Error,
    impact: RuleImpact::Exposes,
    check: Check::Exposure(check),
    can_be_info: true,
    ..Rule::DEFAULT
};

/// Reports a secret in the options of a volume, network or logging driver.
fn check(exposure: &Exposure, stack: &Stack, context: &mut RuleContext) {
    if exposure.section != Section::DriverOption {
        return;
    }

    let has_secret =
        |options: &[Named<Text>]| options.iter().any(|it| it.value.span().contains(exposure.span));
    let mut of_volumes = stack.volumes.iter().filter_map(|it| it.driver_opts.as_deref());
    let help = match of_volumes.find(|it| has_secret(it)) {
        // Docker can't read the credentials of a CIFS share from a file, but a mount on the node can.
        Some(options) if options.iter().any(|it| it.value.value == "cifs") => {
            SuggestedAction::EditVolume.help_with_caveats(
                "mount the share on each node (see `swarm-plan rules secret-in-driver-option`)",
            )
        }
        _ => Help::from("use a variable to keep the secret out of the repository")
            .or("configure the driver on each node"),
    };
    report(exposure, stack, help, context);
}
