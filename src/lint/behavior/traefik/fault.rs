//! What goes wrong in one of Traefik's steps, and how sure that is.

use swarm_plan_core::image::releases::{ReleaseNumber, ReleaseRange};
use swarm_plan_core::source::Span;

use crate::behavior::calls::config::traefik::tree::TraefikLocation;
use crate::behavior::calls::route::RouteFault;
use crate::behavior::help::Help;
use crate::behavior::message_format::did_you_mean_help;
use crate::behavior::subject::{FindingSubject, step};
use crate::behavior::traefik::version::last_known;

/// Says which rule reports a fault.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum FaultTopic {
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
pub(crate) enum FaultCertainty {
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
pub(crate) enum FaultEffect {
    DoesNotStart,
    DropsAll,
    DropsService,
    DropsFile,
    DisablesRouter,
    /// The routers stay. Holds a sentence about what happens instead, which can be empty.
    Other(&'static str),
}

/// A mistake in Traefik's labels, options or files, before a rule reports it.
///
/// For example, a router has `entrypoints=websecur`, but the proxy only has `websecure`. The `topic`, here
/// `EntryPoint`, selects the rule. The `effect` is what Traefik does, here `DisablesRouter`. The `certainty` is at
/// most `ForThisProxy`, because another Traefik could have that entry point.
///
/// `rules::shared::traefik::faults` turns faults into findings. The routing table uses them too, to leave out
/// disabled routers, and keeps only their identity, a [`RouteFault`].
#[derive(Clone, Debug)]
pub(crate) struct TraefikFault {
    pub topic: FaultTopic,
    pub at: TraefikLocation,
    /// Baselines identify a problem in one of Traefik's files by a hash of this text. To reword such a message, set
    /// `subject` to [`FindingSubject::named`] of the released text.
    pub message: String,
    pub effect: FaultEffect,
    pub certainty: FaultCertainty,
    /// The key of the service that has the text.
    pub service: String,
    pub subject: Option<FindingSubject>,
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
    pub known_up_to: Option<ReleaseNumber>,
    pub help: Help,
    /// A word as it is written, and as it was probably meant.
    pub spelling: Option<(String, String)>,
}

impl TraefikFault {
    /// Creates a fault that holds for every Traefik, and has no help yet. `topic` selects the rule that reports it,
    /// `effect` is what Traefik does about it, and `at` is where the mistake is written.
    pub(crate) fn new(
        topic: FaultTopic,
        effect: FaultEffect,
        at: &TraefikLocation,
        message: impl Into<String>,
    ) -> Self {
        Self {
            topic,
            at: at.clone(),
            message: message.into(),
            effect,
            certainty: FaultCertainty::Always,
            service: String::new(),
            subject: None,
            related: None,
            is_in_known_part: false,
            note: None,
            shared_name: None,
            is_repeat: false,
            known_up_to: None,
            help: Help::default(),
            spelling: None,
        }
    }

    pub(crate) fn help(self, help: impl Into<Help>) -> Self {
        Self { help: help.into(), ..self }
    }

    /// Makes it at most this certain.
    pub(crate) fn cap_certainty(self, certainty: FaultCertainty) -> Self {
        Self { certainty: self.certainty.min(certainty), ..self }
    }

    pub(crate) fn only_if(self, condition: bool, certainty: FaultCertainty) -> Self {
        if condition { self.cap_certainty(certainty) } else { self }
    }

    /// Makes it at most this certain, because `version` can have keys that the table lacks.
    pub(crate) fn unless_added_in(self, version: ReleaseRange, certainty: FaultCertainty) -> Self {
        let known_up_to = (version != ReleaseRange::Any).then(|| last_known(version));
        Self { known_up_to, ..self.cap_certainty(certainty) }
    }

    /// Suggests another word, if there is one, in place of the help so far.
    pub(crate) fn with_spelling_suggestion(self, written: &str, meant: Option<&str>) -> Self {
        let Some(meant) = meant else { return self };
        Self {
            spelling: Some((written.to_owned(), meant.to_owned())),
            ..self.help(did_you_mean_help(meant))
        }
    }

    pub(crate) fn in_known_part(self) -> Self {
        Self { is_in_known_part: true, ..self }
    }

    pub(crate) fn of(self, service: &str) -> Self {
        Self { service: service.to_owned(), ..self }
    }

    /// Whether the proxy certainly loses routers through it.
    pub(crate) fn is_outage(&self) -> bool {
        self.certainty >= FaultCertainty::ForThisProxy
            && !matches!(self.effect, FaultEffect::Other(_))
    }

    /// Returns its identity in the routing table.
    pub(crate) fn id(&self) -> RouteFault {
        let hash = step(self.topic as u64, self.shared_name.as_ref().unwrap_or(&self.message));
        match self.topic {
            FaultTopic::Reference => RouteFault::Reference(hash),
            FaultTopic::Unconfirmed => RouteFault::UnconfirmedName(self.service.clone()),
            _ => RouteFault::Step(hash),
        }
    }

    /// Whether a router that has it may stop answering at its address.
    pub(crate) fn may_disable(&self) -> bool {
        let is_about_labels_or_rule = matches!(
            self.topic,
            FaultTopic::Label
                | FaultTopic::MixedLabels
                | FaultTopic::NoRule
                | FaultTopic::NotRead
                | FaultTopic::Rule
        );
        !matches!(self.effect, FaultEffect::Other(_)) || is_about_labels_or_rule
    }
}
