//! What goes wrong in one of Traefik's steps, how sure that is, and how it becomes a finding.

use swarm_plan_core::image::traefik::Release;
use swarm_plan_core::source::{Place, Span, Spanned};
use swarm_plan_core::stack::Stack;

use crate::rules::advice::{Action, Loss};
use crate::rules::calls::config::traefik::tree::{Location, Origin};
use crate::rules::calls::hide::HiddenPlaces;
use crate::rules::calls::route::RouteFault;
use crate::rules::framework::assumption::Assumption;
use crate::rules::framework::diagnostic::{Diagnostic, Severity};
use crate::rules::framework::edit::Patch;
use crate::rules::framework::rule::{Findings, Stops};
use crate::rules::framework::subject::{Subject, step};
use crate::rules::shared::texts;
use crate::rules::traefik::tables::{faults, table};
use crate::rules::traefik::version::{Version, shown};
use crate::rules::words::{change_to, guess};

/// Says which rule reports a fault.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub(crate) enum Topic {
    Conflict,
    EntryPoint,
    File,
    IgnoredOptions,
    Label,
    MixedLabels,
    NoPort,
    NoRule,
    NotRead,
    Option,
    Reference,
    Rule,
    Unconfirmed,
    Value,
}

/// How sure a fault is, from least to most.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Certainty {
    Possible,
    /// Something that we cannot see could repair it.
    Likely,
    /// It follows from the version, the options or the files of the proxy.
    ForThisProxy,
    /// It holds for every Traefik that reads the text.
    Always,
}

/// What Traefik does about a fault.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Effect {
    DoesNotStart,
    DropsAll,
    DropsService,
    DropsFile,
    DisablesRouter,
    /// The routers stay. Holds a sentence about what happens instead, which can be empty.
    Other(&'static str),
}

impl Effect {
    fn note(self) -> &'static str {
        match self {
            Self::DoesNotStart => "Traefik does not start.",
            Self::DropsAll => "Traefik drops every service, and their addresses answer 404.",
            Self::DropsService => "Traefik drops the service, and its addresses answer 404.",
            Self::DropsFile => "Traefik loads nothing from this file.",
            Self::DisablesRouter => "Traefik disables the router, and its addresses answer 404.",
            Self::Other(note) => note,
        }
    }
}

#[derive(Clone, Debug)]
pub(super) struct Fault {
    pub topic: Topic,
    pub at: Location,
    pub message: String,
    pub effect: Effect,
    pub certainty: Certainty,
    /// The key of the service that has the text.
    pub service: String,
    pub subject: Option<Subject>,
    pub related: Option<(Span, String)>,
    /// Whether it holds for all values of the unknown parts of the text.
    pub is_in_known_part: bool,
    /// A more exact sentence about the effect than its usual one.
    pub note: Option<String>,
    /// What it is about, if several services have it: the missing entry point, or the claim of a conflict.
    pub shared_name: Option<String>,
    /// Whether the finding of an earlier fault stands for it.
    pub is_repeat: bool,
    /// The last release whose keys are known, if the fault is uncertain because the proxy can be newer.
    known_up_to: Option<Release>,
    help: String,
    /// A word as it is written, and as it was probably meant.
    spelling: Option<(String, String)>,
}

impl Fault {
    pub(super) fn new(
        topic: Topic,
        effect: Effect,
        at: &Location,
        message: impl Into<String>,
    ) -> Self {
        Self {
            topic,
            at: at.clone(),
            message: message.into(),
            effect,
            certainty: Certainty::Always,
            service: String::new(),
            subject: None,
            related: None,
            is_in_known_part: false,
            note: None,
            shared_name: None,
            is_repeat: false,
            known_up_to: None,
            help: String::new(),
            spelling: None,
        }
    }

    pub(super) fn help(self, help: impl Into<String>) -> Self {
        Self { help: help.into(), ..self }
    }

    /// Makes it at most this certain.
    pub(super) fn only(self, certainty: Certainty) -> Self {
        Self { certainty: self.certainty.min(certainty), ..self }
    }

    pub(super) fn only_if(self, condition: bool, certainty: Certainty) -> Self {
        if condition { self.only(certainty) } else { self }
    }

    /// Makes it at most this certain, because `version` can have keys that the table lacks.
    pub(super) fn unless_added_in(self, version: Version, certainty: Certainty) -> Self {
        let known_up_to = (version != Version::default()).then(|| version.last_checked());
        Self { known_up_to, ..self.only(certainty) }
    }

    /// Suggests another word, if there is one, in place of the help so far.
    pub(super) fn meant(self, written: &str, meant: Option<&str>) -> Self {
        let Some(meant) = meant else { return self };
        Self { spelling: Some((written.to_owned(), meant.to_owned())), ..self.help(guess(meant)) }
    }

    pub(super) fn in_known_part(self) -> Self {
        Self { is_in_known_part: true, ..self }
    }

    pub(super) fn of(self, service: &str) -> Self {
        Self { service: service.to_owned(), ..self }
    }

    /// Whether the proxy certainly loses routers through it.
    pub(super) fn is_outage(&self) -> bool {
        self.certainty >= Certainty::ForThisProxy && !matches!(self.effect, Effect::Other(_))
    }

    /// Returns its identity in the routing table.
    pub(super) fn id(&self) -> RouteFault {
        let hash = step(self.topic as u64, self.shared_name.as_ref().unwrap_or(&self.message));
        match self.topic {
            Topic::Reference => RouteFault::Reference(hash),
            Topic::Unconfirmed => RouteFault::UnconfirmedName(self.service.clone()),
            _ => RouteFault::Step(hash),
        }
    }

    /// Returns its identity, and those of the conflicts among `all` that it stands for.
    fn id_with_repeats(&self, all: &[Self]) -> Vec<RouteFault> {
        let mut ids = vec![self.id()];
        if self.topic == Topic::Conflict && self.subject.is_some() {
            let repeats = all
                .iter()
                .filter(|it| it.is_repeat && it.topic == self.topic && it.service == self.service);
            ids.extend(repeats.map(Self::id));
        }
        ids
    }

    /// Whether a router that has it may stop answering at its address.
    pub(super) fn may_disable(&self) -> bool {
        !matches!(self.effect, Effect::Other(_))
            || matches!(
                self.topic,
                Topic::Label | Topic::MixedLabels | Topic::NoRule | Topic::NotRead | Topic::Rule
            )
    }

    fn patch(&self, place: Place, found: &Findings) -> Option<Patch> {
        let (written, meant) = self.spelling.as_ref()?;
        match self.at.origin {
            Origin::Label(start) => Patch::part(place, &(start..start + written.len()), meant),
            // A similar name can be another middleware or service.
            Origin::Whole | Origin::Flag(_) if self.topic == Topic::EntryPoint => {
                found.corrected(place.span, written, meant)
            }
            _ => None,
        }
    }
}

impl Location {
    /// Returns the narrowest place in the stack file.
    pub(in crate::rules) fn narrowed(&self, found: &Findings) -> Place {
        match &self.origin {
            Origin::Flag(word) => texts::word(&Spanned::new(word.to_string(), self.place), found),
            _ => self.place,
        }
    }

    /// Returns `help` with the cost of an edit here.
    pub(in crate::rules) fn advise(&self, help: impl Into<String>, stack: &Stack) -> String {
        let Some(file) = self.file() else { return help.into() };
        let edit = Action::EditFile(&file.path, stack);
        if edit.losses() == [Loss::NeedsRestart]
            && table(stack).proxies().any(|it| it.watches(&file.path))
        {
            return help.into();
        }
        edit.advise(help)
    }

    /// Adds the line to a finding about one of Traefik's files.
    pub(in crate::rules) fn explain<'d>(&self, finding: &'d mut Diagnostic) -> &'d mut Diagnostic {
        let Some(file) = self.file() else { return finding };
        finding.note(format!("This is in line {} of `{}`.", file.line, file.name()))
    }
}

/// Reports the faults of a stack that have a topic. A certain outage is an error.
pub(crate) fn report(topic: Topic, stack: &Stack, found: &mut Findings) {
    report_among(faults(stack), topic, stack, found);
}

/// Like [`report`], for some faults of the stack.
pub(super) fn report_among(faults: &[Fault], topic: Topic, stack: &Stack, found: &mut Findings) {
    let (table, mut hidden) = (table(stack), None);
    for fault in faults.iter().filter(|it| it.topic == topic && !it.is_repeat) {
        let place = fault.at.narrowed(found);
        // Output masks a secret only as a whole, so no piece of it may be quoted.
        let hidden = hidden.get_or_insert_with(|| HiddenPlaces::new(stack, found.sources()));
        let (message, help) = if hidden.overlaps(fault.at.place.span) {
            ("Traefik cannot use this setting", "check its value, which is hidden here")
        } else {
            (fault.message.as_str(), fault.help.as_str())
        };
        let meant = fault.spelling.as_ref().map(|it| it.1.as_str());
        let fix = Patch::risky(fault.patch(place, found), change_to(meant));
        // All findings about a file are at its mount.
        let of_file = || fault.at.file().map(|_| Subject::named(&fault.message));
        let stops =
            if fault.effect == Effect::DoesNotStart { Stops::Tasks } else { Stops::Nothing };
        let draft = found
            .draft()
            .about(fault.subject.clone().or_else(of_file))
            .of_route_faults(fault.id_with_repeats(faults))
            .stopping(stops)
            .milder_if(matches!(fault.effect, Effect::Other(_)), Severity::Warning)
            .assuming_if(fault.certainty == Certainty::Likely, Assumption::Likely)
            .assuming_if(fault.certainty == Certainty::Possible, Assumption::Possible);
        let finding = if fault.is_in_known_part {
            draft.report_known_part(place, message)
        } else {
            draft.report(place, message)
        };
        finding.service = Some(fault.service.clone());
        fault.at.explain(finding).help(fault.at.advise(help, stack)).fix(fix);
        if let Some((span, text)) = &fault.related {
            finding.related(*span, text.as_str());
        }
        match fault.effect {
            Effect::Other("") => {}
            Effect::DropsService | Effect::DisablesRouter if table.proxies().next().is_none() => {
                let start = "If Traefik reads these labels, it";
                finding.note(fault.effect.note().replacen("Traefik", start, 1));
            }
            effect => _ = finding.note(fault.note.as_deref().unwrap_or(effect.note())),
        }
        if let Some(release) = fault.known_up_to {
            finding.note(format!(
                "This is not an error, because swarm-plan knows Traefik only up to {}. A newer one might accept it.",
                shown(release)
            ));
        }
        if fault.is_outage() {
            finding.at_least(Severity::Error);
        }
    }
}
