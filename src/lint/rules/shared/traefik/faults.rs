//! Turns the faults of a routing table into findings.

use swarm_plan_core::source::{Spanned, ValueLocation};
use swarm_plan_core::stack::Stack;

use crate::behavior::calls::config::traefik::tree::{TraefikLocation, TraefikOrigin};
use crate::behavior::calls::hide::HiddenPlaces;
use crate::behavior::calls::route::RouteFault;
use crate::behavior::message_format::spelling_fix_title;
use crate::behavior::subject::FindingSubject;
use crate::behavior::traefik::fault::{FaultCertainty, FaultEffect, FaultTopic, TraefikFault};
use crate::behavior::traefik::tables::{faults, traefik_routing_table};
use crate::behavior::traefik::version::shown;
use crate::rules::advice::{ActionCost, SuggestedAction};
use crate::rules::framework::assumption::Assumption;
use crate::rules::framework::diagnostic::Severity;
use crate::rules::framework::edit::Patch;
use crate::rules::framework::finding::{Finding, Help, Stated};
use crate::rules::framework::rule::{FailureScope, RuleContext};
use crate::rules::shared::texts;

impl FaultEffect {
    fn note(self) -> &'static str {
        match self {
            Self::DoesNotStart => "Traefik will not start.",
            Self::DropsAll => "Traefik will drop every service, and their routes will return 404.",
            Self::DropsService => "Traefik will drop the service, and its routes will return 404.",
            Self::DropsFile => "Traefik will load nothing from this file.",
            Self::DisablesRouter => {
                "Traefik will disable the router, and its routes will return 404."
            }
            Self::Other(note) => note,
        }
    }
}

impl TraefikFault {
    /// Returns its identity, and those of the conflicts among `all` that it stands for.
    fn id_with_repeats(&self, all: &[Self]) -> Vec<RouteFault> {
        let mut ids = vec![self.id()];
        if self.topic == FaultTopic::Conflict && self.subject.is_some() {
            let repeats = all
                .iter()
                .filter(|it| it.is_repeat && it.topic == self.topic && it.service == self.service);
            ids.extend(repeats.map(Self::id));
        }
        ids
    }

    /// Turns a mistake in Traefik's labels, options or files into a finding. It is an error if Traefik certainly loses
    /// routers through it (`is_outage`).
    ///
    /// `all` has the faults of the stack, among them any repeats that this finding stands for. If the value
    /// `is_hidden`, because it may be a secret, the finding quotes none of it.
    fn report(&self, all: &[Self], is_hidden: bool, stack: &Stack, context: &mut RuleContext) {
        let place = self.at.narrowed(context);
        // Output masks a secret only as a whole, so no piece of it may be quoted.
        let (message, help) = if is_hidden {
            ("Traefik cannot use this setting", "check its value, which is hidden here".into())
        } else {
            (self.message.as_str(), self.help.clone())
        };
        let meant = self.spelling.as_ref().map(|(_, meant)| meant.as_str());
        let fix = Patch::risky(self.patch(place, context), spelling_fix_title(meant));

        // All findings about a file are at its mount, so the message serves as the subject that tells them apart.
        let of_file = || self.at.file().map(|_| FindingSubject::named(&self.message));
        let stops = if self.effect == FaultEffect::DoesNotStart {
            FailureScope::Tasks
        } else {
            FailureScope::Nothing
        };
        let draft = context
            .draft()
            .with_subject(self.subject.clone().or_else(of_file))
            .of_route_faults(self.id_with_repeats(all))
            .of_typo_if(meant.is_some())
            .with_failure_scope(stops)
            .downgrade_if(matches!(self.effect, FaultEffect::Other(_)), Severity::Warning)
            .assuming_if(self.certainty == FaultCertainty::Likely, Assumption::Likely)
            .assuming_if(self.certainty == FaultCertainty::Possible, Assumption::Possible);
        // `report` discards a finding at a value with an unknown variable. Keep it if it holds whatever that is.
        let finding = if self.is_in_known_part {
            draft.report_known_part(place, message)
        } else {
            draft.report(place, message)
        };

        finding.service = Some(self.service.clone());
        // For a fault in a file, these add its line, and what editing that file entails.
        self.at.explain(finding).help(self.at.advise(help, stack)).fix(fix);
        if let Some((span, text)) = &self.related {
            finding.related(*span, text.as_str());
        }
        self.add_notes(finding, stack);
        if self.is_outage() {
            finding.at_least(Severity::Error);
        }
    }

    /// Adds notes to the finding for this fault: what Traefik does about it, such as disabling the router, and why that
    /// may not be certain.
    ///
    /// If no Traefik is in sight, as when another repository deploys it, the note is worded as a condition.
    /// `known_up_to` is set if the proxy may be newer than our table of Traefik's keys.
    fn add_notes(&self, finding: &mut Finding<Stated>, stack: &Stack) {
        let has_proxy = traefik_routing_table(stack).proxies().next().is_some();
        match self.effect {
            // The routers keep working, and the fault has no sentence about its effect.
            FaultEffect::Other("") => {}
            FaultEffect::DropsService if !has_proxy => {
                finding.note(
                    "If Traefik reads these labels, it will drop the service, and its routes will \
                     return 404.",
                );
            }
            FaultEffect::DisablesRouter if !has_proxy => {
                finding.note(
                    "If Traefik reads these labels, it will disable the router, and its routes \
                     will return 404.",
                );
            }
            effect => _ = finding.note(self.note.as_deref().unwrap_or(effect.note())),
        }

        if let Some(release) = self.known_up_to {
            finding.note(format!(
                "This is not an error, because swarm-plan knows Traefik only up to {}. A newer one might accept it.",
                shown(release)
            ));
        }
    }

    fn patch(&self, place: ValueLocation, context: &RuleContext) -> Option<Patch> {
        let (written, meant) = self.spelling.as_ref()?;
        match self.at.origin {
            TraefikOrigin::Label(start) => {
                Patch::part(place, &(start..start + written.len()), meant)
            }
            // A similar name can be another middleware or service.
            TraefikOrigin::Whole | TraefikOrigin::Flag(_)
                if self.topic == FaultTopic::EntryPoint =>
            {
                context.corrected(place.span, written, meant)
            }
            _ => None,
        }
    }
}

impl TraefikLocation {
    /// Returns the narrowest place in the stack file.
    pub(in crate::rules) fn narrowed(&self, context: &RuleContext) -> ValueLocation {
        match &self.origin {
            TraefikOrigin::Flag(word) => {
                let place = texts::word(&Spanned::new(word.to_string(), self.place), context);
                context.known_part(place, word)
            }
            _ => self.place,
        }
    }

    /// Returns `help` with the cost of an edit here.
    pub(in crate::rules) fn advise(&self, help: impl Into<Help>, stack: &Stack) -> Help {
        let Some(file) = self.file() else { return help.into() };
        let edit = SuggestedAction::EditFile(&file.path, stack);
        if edit.losses() == [ActionCost::NeedsRestart]
            && traefik_routing_table(stack).proxies().any(|it| it.watches(&file.path))
        {
            return help.into();
        }
        edit.help_with_caveats(help)
    }

    /// Adds the line to a finding about one of Traefik's files.
    pub(in crate::rules) fn explain<'d>(
        &self,
        finding: &'d mut Finding<Stated>,
    ) -> &'d mut Finding<Stated> {
        let Some(file) = self.file() else { return finding };
        finding.note(format!("This is in line {} of `{}`.", file.line, file.name()))
    }
}

/// Reports the faults of a stack that have a topic. A certain outage is an error.
pub(crate) fn report(topic: FaultTopic, stack: &Stack, context: &mut RuleContext) {
    report_among(faults(stack), topic, stack, context);
}

/// Like [`report`], for some faults of the stack.
pub(super) fn report_among(
    faults: &[TraefikFault],
    topic: FaultTopic,
    stack: &Stack,
    context: &mut RuleContext,
) {
    let mut hidden = None;
    for fault in faults.iter().filter(|it| it.topic == topic && !it.is_repeat) {
        let hidden = hidden.get_or_insert_with(|| HiddenPlaces::new(stack, context.sources()));
        fault.report(faults, hidden.overlaps(fault.at.place.span), stack, context);
    }
}
