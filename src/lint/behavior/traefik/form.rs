//! Writes an option for advice, in the one form that a proxy reads.

use crate::behavior::calls::config::traefik::tree::{TraefikLocation, TraefikOrigin};

/// Where a proxy takes its options from.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum OptionsSyntax {
    #[default]
    Flag,
    Variable,
    Yaml,
    Toml,
}

impl OptionsSyntax {
    /// Returns the form of the option that is written at a location.
    pub(super) fn of(at: &TraefikLocation) -> Self {
        match &at.origin {
            TraefikOrigin::Flag(_) => Self::Flag,
            TraefikOrigin::File(part) => Self::of_file(&part.path),
            TraefikOrigin::Whole | TraefikOrigin::Label(_) => Self::Variable,
        }
    }

    pub(super) fn of_file(path: &str) -> Self {
        if path.rsplit('.').next() == Some("toml") { Self::Toml } else { Self::Yaml }
    }

    fn spell(self, path: &str) -> String {
        match self {
            Self::Flag => format!("--{path}"),
            Self::Variable => format!("TRAEFIK_{}", path.to_ascii_uppercase().replace('.', "_")),
            Self::Yaml | Self::Toml => path.to_owned(),
        }
    }

    /// Returns the name of the option at a path with dots, in backticks.
    pub fn name(self, path: &str) -> String {
        format!("`{}`", self.spell(path))
    }

    /// Words an option for a help, in the syntax from which this Traefik reads its options.
    ///
    /// For the `path` `api.dashboard` and the `value` `true`, that is the flag `--api.dashboard=true`, the variable
    /// `TRAEFIK_API_DASHBOARD=true`, or the YAML `api: {dashboard: true}`. An empty `value` turns a section such as
    /// `ping` on.
    pub fn option(self, path: &str, value: &str) -> String {
        let name = self.spell(path);
        let plain = if value.is_empty() { "true" } else { value };
        match self {
            Self::Flag => format!("the flag `{name}={plain}`"),
            Self::Variable => format!("the variable `{name}={plain}`"),
            Self::Yaml => {
                // Traefik does not split a key of YAML at its dots, so `a.b` becomes `a: {b: value}`.
                let value = if value.is_empty() { "{}" } else { value };
                let ends = "}".repeat(path.matches('.').count());
                // An address such as `:80` needs quotes inside YAML's braces.
                let quote = if value.starts_with(':') { "\"" } else { "" };
                format!(
                    "the key `{}: {quote}{value}{quote}{ends}` in its file",
                    path.replace('.', ": {")
                )
            }
            Self::Toml => match path.rsplit_once('.') {
                Some((table, key)) if !value.is_empty() => {
                    let is_bare = value == "true" || value.parse::<u64>().is_ok();
                    let quote = if is_bare { "" } else { "\"" };
                    format!("the key `{key} = {quote}{value}{quote}` under `[{table}]` in its file")
                }
                _ => format!("the table `[{path}]` in its file"),
            },
        }
    }
}
