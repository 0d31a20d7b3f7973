//! The input of the credential search: a string and its context.

/// A text and its context.
#[derive(Clone, Copy, Debug)]
pub struct Text<'a> {
    /// The variable, label, option or key that the text is the value of.
    pub name: Option<&'a str>,
    /// The text before interpolation, with its variables and `$$` escapes.
    pub value: &'a str,
    pub context: Context,
}

/// The part of a stack that a text comes from, which decides how it is parsed.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Context {
    /// The value of one variable.
    Environment,
    /// A command line.
    Command,
    /// The value of one label.
    Label,
    /// The command line of a health check.
    Healthcheck,
    /// The value of one build argument.
    BuildArg,
    /// An option of a log, network or volume driver.
    Option,
    /// A whole configuration file of any format.
    Config,
    /// A whole file of `NAME=value` lines.
    EnvFile,
    /// Any other text. Only credentials with a recognizable format are found.
    Other,
}

impl Context {
    /// Whether Docker interpolates the text, so that `$$` means one dollar sign.
    pub(super) fn is_interpolated(self) -> bool {
        !matches!(self, Self::Config | Self::EnvFile)
    }
}
