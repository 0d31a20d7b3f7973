//! Detects a secret file that ends with a newline, in a service that treats the newline as part of the value.
//!
//! ## Why
//!
//! Editors and `echo` add a newline to the end of a file, and Docker keeps it in the secret. Most images strip the
//! newline, but some, such as Diun, Paperless and the LinuxServer.io images, don't, so they fail to authenticate.
//!
//! ## Example
//!
//! `token.txt` was saved by an editor, so it has a newline after the token.
//!
//! ```text token.txt
//! not-a-real-token
//! ```
//!
//! ```yaml bad
//! services:
//!   notifier:
//!     image: crazymax/diun:4.29
//!     environment:
//!       DIUN_NOTIF_TELEGRAM_TOKENFILE: /run/secrets/bot_token
//!     secrets: [bot_token]
//! secrets:
//!   bot_token: {file: ./token.txt}
//! ```
//!
//! ## Fix
//!
//! Write the file without a newline by running `printf '%s' "$TOKEN" > token.txt`. Alternatively, create the secret
//! directly:
//!
//! ```sh
//! printf '%s' "$TOKEN" | docker secret create bot_token -
//! ```
//!
//! If you create the secret yourself, declare it as external:
//!
//! ```yaml good
//! services:
//!   notifier:
//!     image: crazymax/diun:4.29
//!     environment:
//!       DIUN_NOTIF_TELEGRAM_TOKENFILE: /run/secrets/bot_token
//!     secrets: [bot_token]
//! secrets:
//!   bot_token: {external: true}
//! ```
//!
//! ## Source
//!
//! Reported in crazy-max/diun#1038, getwud/wud#333 and linuxserver/docker-bookstack#122.

use std::path::Path;

use swarm_plan_core::image::quirks::keeps_newline;
use swarm_plan_core::source::{Files, Named, read_within};
use swarm_plan_core::stack::model::{is_true, text};
use swarm_plan_core::stack::{Object, Service, Stack};

use crate::behavior::files::secret_path;
use crate::behavior::message_format::backticked;
use crate::behavior::services::{backticked_name, resolved_image_text};
use crate::rules::advice::SuggestedAction;
use crate::rules::framework::diagnostic::Severity;
use crate::rules::framework::rule::{Check, Group, Rule, RuleContext, RuleImpact, RuleTag};

pub(crate) const RULE: Rule = Rule {
    id: "secret-ends-with-newline",
    summary: "application reads the final newline as a part of a secret",
    group: Group::Secrets,
    severity: Severity::Warning,
    impact: RuleImpact::Breaks,
    check: Check::Service(check),
    tags: &[RuleTag::ReadsFiles],
    ..Rule::DEFAULT
};

fn check(service: &Named<Service>, stack: &Stack, context: &mut RuleContext) {
    let Some(image) = resolved_image_text(service) else { return };
    for reference in &service.secrets {
        let key = text(reference.source.as_ref());

        let path = secret_path(reference);
        let is_read_whole = service.environment.iter().any(|variable| {
            text(variable.value.as_ref()) == path
                && keeps_newline(&image.value, &variable.name.value)
        });

        if is_read_whole && ends_with_newline(key, stack, context.files()) {
            let name = backticked_name(service);
            let key = backticked(key);
            context
                .report(reference.place, format!("{name} reads the final newline as part of the secret {key}"))
                .help(SuggestedAction::EditContent(Object::Secret).help_with_caveats("write the file without a newline, such as with `printf '%s' \"$VALUE\" > FILE`"));
        }
    }
}

/// The size in bytes above which a secret is not a password or a token.
const LONGEST_TOKEN: u64 = 4096;

/// Whether the file of the secret with this key is one line of text with a final newline.
fn ends_with_newline(key: &str, stack: &Stack, files: &dyn Files) -> bool {
    let secret = stack.secrets.iter().find(|it| it.name.value == key && !is_true(&it.external));
    let bytes = secret
        .and_then(|it| read_within(LONGEST_TOKEN, Path::new(&it.file.as_ref()?.value), files));
    let token = bytes.and_then(|it| String::from_utf8(it).ok());
    token.is_some_and(|it| it.ends_with('\n') && it.trim_end().lines().count() == 1)
}
