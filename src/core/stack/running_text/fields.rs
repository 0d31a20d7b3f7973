//! The strings of a service or network that can contain a secret, such as commands and labels.

/// How a field is read.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum FieldKind {
    /// A command line, whose words only their neighbors identify.
    Command,
    /// An entry of `environment`. Reports have only the hash of its running value.
    Variable,
    /// Any other text, such as the value of a label.
    Other,
}

/// One text of a service or network.
#[derive(Clone, PartialEq, Eq)]
pub(crate) struct TextField {
    pub kind: FieldKind,
    /// What identifies the field in another version, such as `label team`. The items of a list share it.
    pub place: String,
    /// The words of a command are joined with spaces.
    pub text: String,
}
