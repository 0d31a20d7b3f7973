//! Detects a secret whose file is tracked by Git.
//!
//! ## Why
//!
//! Anyone with access to the repository can read the secret. Deleting the file later doesn't help, because the
//! value remains in your Git history.
//!
//! ## Example
//!
//! ```text key.txt
//! word17x
//! ```
//!
//! ```console
//! $ git add key.txt
//! ```
//!
//! ```yaml bad
//! services:
//!   web:
//!     image: example/shop:4.2
//!     secrets: [key]
//! secrets:
//!   key: {file: ./key.txt}
//! ```
//!
//! ## Fix
//!
//! Run `git rm --cached key.txt` to stop tracking the file, and create an external secret with a new value. The
//! secret also needs a new name, because Swarm can't update an existing secret:
//!
//! ```yaml good
//! services:
//!   web:
//!     image: example/shop:4.2
//!     secrets: [key]
//! secrets:
//!   key: {external: true, name: shop_key_v2}
//! ```
//!
//! ## Details
//!
//! Files that are encrypted with SOPS, Ansible Vault, age, git-crypt, PGP, OpenSSL or a `.gitattributes` filter
//! aren't reported. Neither are empty files, or files that hold only the name of a database or user, or an instruction
//! such as `<paste your key here>`. A weak password such as `changeme` is reported.
//!
//! The rule can't run if Git isn't installed, or if Git refuses to read a repository that another user owns.
//!
//! ## Source
//!
//! Git's manual, "index format".

use std::path::Path;

use swarm_plan_core::source::{Files, LARGEST_CONFIG, read_within};
use swarm_plan_core::stack::Stack;
use swarm_plan_core::stack::exposure::secret_file::is_harmless;
use swarm_plan_core::stack::model::is_true;
use swarm_plan_core::value::shell::argument;

use crate::behavior::files::as_typed;
use crate::behavior::message_format::{backticked, backticked_snippet};
use crate::rules::advice::SuggestedAction;
use crate::rules::framework::diagnostic::Severity;
use crate::rules::framework::finding::Help;
use crate::rules::framework::rule::{
    Check, Group, Grouping, Rule, RuleContext, RuleImpact, RuleTag,
};
use crate::rules::secrets::rotation::ANY_SECRET;

pub(crate) const RULE: Rule = Rule {
    id: "secret-file-tracked",
    summary: "file of a secret is in the Git repository",
    group: Group::Secrets,
    severity: Severity::Error,
    impact: RuleImpact::Exposes,
    check: Check::Stack(check),
    grouping: Grouping::OneRemedy,
    tags: &[RuleTag::ReadsFiles],
    ..Rule::DEFAULT
};

fn check(stack: &Stack, context: &mut RuleContext) {
    for secret in stack.secrets.iter().filter(|it| !is_true(&it.external)) {
        let Some(file) = secret.file.as_ref().filter(|it| !it.value.is_empty()) else { continue };
        if gives_secret_away(&secret.name, Path::new(&file.value), stack, context.files()) {
            let path = as_typed(&file.value, stack, context.sources());
            let message = format!(
                "anyone who has the Git repository can read the secret {}",
                backticked(&secret.name.value)
            );
            let untrack = backticked_snippet(&format!("git rm --cached {}", argument(&path)));
            let help = Help::in_steps(
                "replace it with an external secret",
                [
                    "create a secret with a new name in every swarm that gets this declaration; if the value is a \
                     credential, use a new one",
                    "declare it with that `name` and `external: true` instead of `file`",
                    &SuggestedAction::Untrack.sentence_with_caveats(format!("run {untrack}")),
                ],
            );
            context
                .report(file, message)
                .note("The history of the repository keeps the old secret.")
                .help(help.with_caveat(ANY_SECRET));
        }
    }
}

/// Whether Git tracks the file of the secret with this key. That gives nothing away if it is encrypted, empty, or only a
/// setting such as a user name. A file that can't be read gets no such exemption.
fn gives_secret_away(key: &str, path: &Path, stack: &Stack, files: &dyn Files) -> bool {
    files.is_tracked(path)
        && !read_within(LARGEST_CONFIG, path, files).is_some_and(|it| is_harmless(key, &it, stack))
}
