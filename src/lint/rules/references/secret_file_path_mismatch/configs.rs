//! A mounted config names a file under `/run/secrets` that its service lacks.

use swarm_plan_core::source::Named;
use swarm_plan_core::stack::{Service, Stack};

use crate::behavior::message_format::backticked;
use crate::behavior::services::backticked_name;
use crate::behavior::subject::FindingSubject;
use crate::rules::framework::assumption::Assumption;
use crate::rules::framework::finding::Help;
use crate::rules::framework::rule::{FailureScope, RuleContext};
use crate::rules::shared::named_files::{SECRETS, is_shared, missing_files, settings_with};

/// Reports the paths under `/run/secrets` that a mounted configuration file names, but that its service doesn't have.
pub(super) fn check(service: &Named<Service>, stack: &Stack, context: &mut RuleContext) {
    for file in settings_with(SECRETS, service, stack) {
        let missing = missing_files(SECRETS, &file, service, stack);
        // If several services mount the file, each may use only a part of its settings.
        if missing.is_empty() || is_shared(&file, stack) {
            continue;
        }

        for named in missing {
            let message = format!(
                "{} does not have the secret file {}, which {} names",
                backticked_name(service),
                backticked(named.path),
                backticked(file.name())
            );
            let target = backticked(named.path.trim_start_matches(SECRETS));
            let help = Help::naming(&target, |it| {
                format!("give the service a secret with the name or the `target` {it}")
            });
            // The program might not use that setting, or go on without the file.
            context
                .draft()
                .assuming(Assumption::Likely)
                .with_failure_scope(FailureScope::Nothing)
                .with_subject(FindingSubject::named(&format!(
                    "{} {}",
                    service.name.value, named.path
                )))
                .report(file.place, message)
                .note(format!("This is in line {} of {}.", named.line, backticked(file.name())))
                .help(help);
        }
    }
}
