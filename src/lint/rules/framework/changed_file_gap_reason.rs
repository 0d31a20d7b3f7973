//! Why the effect of a changed file is not known.

/// What a report says about an unchecked file. The texts have no period, and also fit a change to several files.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum ChangedFileGapReason {
    /// A sentence about the change, such as "It affects the deploy's variable `TAG`".
    Effect(String),
    /// A clause that follows "because", such as "a Git filter hides the earlier content".
    Obstacle(String),
}

impl ChangedFileGapReason {
    /// Says that the change to a list of `files` was not checked, and why.
    pub fn describe(&self, files: &str) -> String {
        match self {
            Self::Effect(sentence) => format!("the change to {files} was not checked. {sentence}"),
            Self::Obstacle(clause) => {
                format!("the change to {files} was not checked, because {clause}")
            }
        }
    }

    /// Returns a copy in which `convert` has replaced the text.
    pub(crate) fn map_text(&self, convert: impl Fn(&str) -> String) -> Self {
        match self {
            Self::Effect(text) => Self::Effect(convert(text)),
            Self::Obstacle(text) => Self::Obstacle(convert(text)),
        }
    }
}
