//! Reads the errors about the schema as the Docker client words them since 29.8.
//!
//! `schema.toml` has each error once, in the wording of earlier clients. A newer message is reduced to its place, its
//! kind and its keys, from which that wording follows.

use std::ops::Range;
use std::sync::LazyLock;

use regex::Regex;
use swarm_plan_core::plural::joined;

use crate::output::explain::context::NormalizedInput;
use crate::output::explain::pattern::PLACE;

/// The maximum number of errors in one input, and of keys in one error, that are explained.
const MAX_EXPLAINED: usize = 10;

/// An error such as `services.web: additional property 'profiles' is not allowed`.
pub(super) struct SchemaError<'a> {
    /// Where the message is in the input.
    pub range: Range<usize>,
    /// The path in the stack file. It is empty if the start of the message was cut off.
    place: &'a str,
    kind: Violation<'a>,
}

/// What the schema does not allow at a place.
enum Violation<'a> {
    UnknownKeys(Vec<&'a str>),
    MissingKeys(Vec<&'a str>),
    /// The allowed types.
    WrongType(Vec<&'a str>),
    /// The name of the format, such as `duration`.
    WrongFormat(&'a str),
    /// The allowed words, with their quotes.
    WrongWord(&'a str),
    /// The indexes of two equal items.
    Duplicate(&'a str, &'a str),
    BelowMinimum(&'a str),
}

impl<'a> SchemaError<'a> {
    /// Finds the schema errors in an `input` that start with their path in the stack file, such as
    /// `services.web: additional property 'profiles' is not allowed`.
    pub(super) fn all(input: &'a NormalizedInput) -> Vec<Self> {
        // The paths of other programs can end like ours, as `spec.volumes.0` does.
        static START: LazyLock<Option<Regex>> =
            LazyLock::new(|| Regex::new(&format!(r"(?:^|[^\w./-]){PLACE}: ")).ok());

        let text = input.text.as_str();
        // Most inputs have no such error, and need not wait for the expressions to be compiled.
        // Each of the known wordings contains one of these texts.
        let signs = ["propert", ": must be ", ": value must be ", " is not valid ", ": items at "];
        if !signs.iter().any(|it| text.contains(it)) {
            return Vec::new();
        }

        let errors = START.iter().flat_map(|it| it.captures_iter(text)).filter_map(|start| {
            let place = start.get(1)?;
            let after = start.get(0)?.end();
            let (kind, length) = Violation::parse_start(&text[after..])?;
            // The reason for a wrong format fills the rest of the line.
            let end = match kind {
                Violation::WrongFormat(_) => input.lines(&(after..after + length)).end,
                _ => after + length,
            };
            let range = place.start()..text[..end].trim_end().len();
            Some(Self { range, place: place.as_str(), kind })
        });
        errors.take(MAX_EXPLAINED).collect()
    }

    /// Reads a `line` that has only the end of the place, or none of it.
    pub(super) fn without_start(line: &'a str) -> Option<Self> {
        let line = line.trim_start_matches(['.', '…', ' ']);
        let with_place = line.split_once(": ").filter(|(place, _)| !place.contains(' '));
        let (place, rest) = with_place.unwrap_or(("", line));
        Some(Self { range: 0..line.len(), place, kind: Violation::parse_start(rest)?.0 })
    }

    /// Translates the error to the wording of Docker clients before 29.8, in which `schema.toml` lists the known
    /// messages. That wording names a single key, so each unknown or missing key gets its own message.
    pub(super) fn table_wordings(&self) -> Vec<String> {
        let complaints = match &self.kind {
            Violation::UnknownKeys(keys) => {
                keys.iter().map(|it| format!("Additional property {it} is not allowed")).collect()
            }
            Violation::MissingKeys(keys) => {
                keys.iter().map(|it| format!("{it} is required")).collect()
            }
            Violation::WrongType(types) => vec![format!("must be a {}", list_of_types(types))],
            Violation::WrongFormat(name) => vec![format!("Does not match format '{name}'")],
            Violation::WrongWord(words) => vec![format!("must be one of the following: {words}")],
            Violation::Duplicate(first, second) => {
                vec![format!("array items[{first},{second}] must be unique")]
            }
            Violation::BelowMinimum(least) => {
                vec![format!("Must be greater than or equal to {least}")]
            }
        };
        complaints.iter().map(|it| format!("{} {it}", self.place).trim().to_owned()).collect()
    }
}

impl<'a> Violation<'a> {
    /// Parses the complaint at the start of `text`, such as `additional property 'profiles' is not allowed`, and also
    /// returns its length in bytes. `text` is what follows the path, such as `services.web: `, in Docker's error.
    fn parse_start(text: &'a str) -> Option<(Self, usize)> {
        static WORDINGS: LazyLock<Option<Regex>> = LazyLock::new(|| {
            let words = "'[^']*'(?:, '[^']*')*";
            let kind = "(?:null|an? (?:boolean|integer|list|mapping|number|string))";
            let wordings = [
                format!("additional propert(?:y|ies) (?<unknown>{words}) (?:is )?not allowed"),
                format!("missing propert(?:y|ies) (?<missing>{words})"),
                format!(r"must be (?<types>{kind}(?: or {kind})*)\b"),
                r"(?:'(?:[^'\\]|\\.)*'|\S+) is not valid (?<format>ports|duration)\b".to_owned(),
                format!("value must be (?:one of )?(?<words>{words})"),
                r"items at (?<first>\d+) and (?<second>\d+) are equal".to_owned(),
                r"must be greater than or equal to (?<least>\d+)".to_owned(),
            ];
            Regex::new(&format!("^(?:{})", wordings.join("|"))).ok()
        });

        let found = WORDINGS.as_ref()?.captures(text)?;
        let part = |name| found.name(name).map(|it| it.as_str());
        let violation = if let Some(keys) = part("unknown") {
            Self::UnknownKeys(unquoted_keys(keys))
        } else if let Some(keys) = part("missing") {
            Self::MissingKeys(unquoted_keys(keys))
        } else if let Some(types) = part("types") {
            // Drop the articles from a list such as "a string or a list".
            Self::WrongType(types.split(" or ").filter_map(|it| it.rsplit(' ').next()).collect())
        } else if let Some(name) = part("format") {
            Self::WrongFormat(name)
        } else if let Some(words) = part("words") {
            Self::WrongWord(words)
        } else if let Some(least) = part("least") {
            Self::BelowMinimum(least)
        } else {
            Self::Duplicate(part("first")?, part("second")?)
        };
        Some((violation, found.get(0)?.end()))
    }
}

/// Splits a list such as `'group_add', 'pids_limit'`.
fn unquoted_keys(list: &str) -> Vec<&str> {
    list.split('\'').skip(1).step_by(2).take(MAX_EXPLAINED).collect()
}

/// Joins types in the order of earlier clients, as in `string, number or null`.
fn list_of_types(types: &[&str]) -> String {
    const ORDER: [&str; 7] = ["string", "number", "integer", "boolean", "list", "mapping", "null"];

    let sorted: Vec<_> = ORDER.into_iter().filter(|it| types.contains(it)).collect();
    joined(&sorted, "or")
}
