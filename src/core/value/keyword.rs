//! The keywords of a service's mode, an update's order and a mount's type.
//!
//! The model and the specs store them as strings, because Docker's errors quote invalid values.
//! Parsing is case-sensitive and applies no default, so an empty or invalid value gives `None`.

/// A value of `deploy.mode`. In a spec, the mode also holds the number of tasks.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ServiceMode {
    Replicated,
    Global,
    ReplicatedJob,
    GlobalJob,
}

impl ServiceMode {
    /// All keywords, in the order in which messages list them.
    pub const KEYWORDS: &[&str] = &[
        Self::Replicated.as_str(),
        Self::Global.as_str(),
        Self::ReplicatedJob.as_str(),
        Self::GlobalJob.as_str(),
    ];

    /// Returns the mode with exactly this keyword.
    pub fn parse(text: &str) -> Option<Self> {
        [Self::Replicated, Self::Global, Self::ReplicatedJob, Self::GlobalJob]
            .into_iter()
            .find(|mode| mode.as_str() == text)
    }

    /// Parses the value in a stack file, where an empty mode means `replicated`.
    pub(crate) fn in_stack_file(text: &str) -> Option<Self> {
        if text.is_empty() { Some(Self::Replicated) } else { Self::parse(text) }
    }

    /// Returns the keyword.
    pub const fn as_str(self) -> &'static str {
        match self {
            Self::Replicated => "replicated",
            Self::Global => "global",
            Self::ReplicatedJob => "replicated-job",
            Self::GlobalJob => "global-job",
        }
    }

    /// Whether `text` is meant as a job, even if it is misspelled (`replica-job`) or not yet
    /// interpolated (`${KIND}-job`).
    pub fn looks_like_job(text: &str) -> bool {
        text.ends_with("-job")
    }

    /// Whether `text` is meant as `global` or `global-job`, even if it is misspelled (`global_job`).
    pub fn looks_global(text: &str) -> bool {
        text.starts_with(Self::Global.as_str())
    }
}

/// A value of `order` in `update_config` or `rollback_config`.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum UpdateOrder {
    StopFirst,
    StartFirst,
}

impl UpdateOrder {
    /// Returns the order with exactly this keyword.
    pub fn parse(text: &str) -> Option<Self> {
        [Self::StopFirst, Self::StartFirst].into_iter().find(|order| order.as_str() == text)
    }

    /// Returns the keyword.
    pub const fn as_str(self) -> &'static str {
        match self {
            Self::StopFirst => "stop-first",
            Self::StartFirst => "start-first",
        }
    }
}

/// A value of `type` in a mount. The short syntax can express only a [`Kind`](super::mount::Kind).
///
/// There is no single default: the Docker CLI reads an empty type as `volume`, and the Engine reads
/// it as `bind`.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum MountType {
    Bind,
    Volume,
    Tmpfs,
    NamedPipe,
    Cluster,
    Image,
}

impl MountType {
    /// Returns the type with exactly this keyword.
    pub fn parse(text: &str) -> Option<Self> {
        [Self::Bind, Self::Volume, Self::Tmpfs, Self::NamedPipe, Self::Cluster, Self::Image]
            .into_iter()
            .find(|kind| kind.as_str() == text)
    }

    /// Parses the value in a stack file, where an empty type means `volume`.
    pub(crate) fn in_stack_file(text: &str) -> Option<Self> {
        if text.is_empty() { Some(Self::Volume) } else { Self::parse(text) }
    }

    /// Returns the keyword.
    pub const fn as_str(self) -> &'static str {
        match self {
            Self::Bind => "bind",
            Self::Volume => "volume",
            Self::Tmpfs => "tmpfs",
            Self::NamedPipe => "npipe",
            Self::Cluster => "cluster",
            Self::Image => "image",
        }
    }
}

#[cfg(test)]
mod tests {
    use super::{MountType, ServiceMode, UpdateOrder};

    #[test]
    fn every_keyword_round_trips() {
        for text in ["replicated", "global", "replicated-job", "global-job"] {
            assert_eq!(ServiceMode::parse(text).map(ServiceMode::as_str), Some(text));
        }
        for text in ["stop-first", "start-first"] {
            assert_eq!(UpdateOrder::parse(text).map(UpdateOrder::as_str), Some(text));
        }
        for text in ["bind", "volume", "tmpfs", "npipe", "cluster", "image"] {
            assert_eq!(MountType::parse(text).map(MountType::as_str), Some(text));
        }
    }

    #[test]
    fn empty_unknown_and_differently_cased_values_are_not_keywords() {
        for text in ["", "${VALUE}", "Global", "global ", "Start-First", "BIND"] {
            assert_eq!(ServiceMode::parse(text), None, "{text}");
            assert_eq!(UpdateOrder::parse(text), None, "{text}");
            assert_eq!(MountType::parse(text), None, "{text}");
        }
    }

    #[test]
    fn only_an_empty_value_in_a_stack_file_gets_the_default() {
        assert_eq!(ServiceMode::in_stack_file(""), Some(ServiceMode::Replicated));
        assert_eq!(ServiceMode::in_stack_file("daemon"), None);
        assert_eq!(MountType::in_stack_file(""), Some(MountType::Volume));
        assert_eq!(MountType::in_stack_file("disk"), None);
    }

    #[test]
    fn recognizes_the_intent_of_an_invalid_mode() {
        assert!(ServiceMode::looks_like_job("${KIND}-job"));
        assert!(!ServiceMode::looks_like_job("global"));
        assert!(ServiceMode::looks_global("global_job"));
        assert!(!ServiceMode::looks_global("replicated-job"));
    }
}
