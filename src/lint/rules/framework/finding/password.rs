//! What the rules for secrets state about a password, so that a report can say each thing once.

/// A password in plain text. Its names are not masked.
#[derive(Clone, Debug)]
pub struct ExposedPassword {
    pub kind: PasswordKind,
    /// The variable, label or option that has it.
    pub name: Option<String>,
    /// The variable whose default it is, such as `PASS` in `DB_PASSWORD: ${PASS:-hunter2}`.
    pub default_of: Option<String>,
    /// The variable with which the image would read it from a file.
    pub file_variable: Option<String>,
    /// Whether its help suits any image, because it leaves the reading of the secret to the application.
    pub has_general_help: bool,
    pub strength: PasswordStrength,
    /// Whether a baseline of an earlier release can have it as a placeholder.
    pub was_placeholder: bool,
    /// The step of its help that names the scripts which still read it.
    pub script_step: Option<String>,
}

/// How much a password gives away, with the most urgent first.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum PasswordStrength {
    /// It has the format of a provider's token or of a private key.
    Token,
    /// A long key, which probably opens an account elsewhere.
    Key,
    Strong,
    /// It is easy to guess, and so probably a throwaway value.
    Weak,
    /// Only a placeholder or a hash.
    Substitute,
}

/// How a password is written. The report of `check` has one block for each kind.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum PasswordKind {
    /// It is all that a variable has, in `environment` or in an env file.
    WholeValue,
    /// It is inside the value of a variable, as in a URL.
    InValue,
    /// It is in a default in the value of a variable.
    Default,
    /// It is in no variable. Holds the ID of its rule, which stands for a command, a label and so on.
    Elsewhere(&'static str),
}

/// A secret that a service gets from the variables of the deploy. Its names are not masked.
#[derive(Clone, Debug)]
pub struct PassedSecret {
    /// The variable of the service, such as `PGPASSWORD` in `PGPASSWORD: ${DB_PASSWORD}`.
    pub name: String,
    /// The variables that its value uses, such as `DB_PASSWORD`.
    pub sources: Vec<String>,
}
