//! The `_FILE` variables with which images read a value from a file. Checked on 2026-12-18 against
//! their entrypoint scripts and manuals.

use std::sync::OnceLock;

use rustc_hash::FxHashMap;

use crate::image::program::is_before;
use crate::image::{program_for_image, recognize_image, tag, upstream};

/// An image's support for reading one variable from a file.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct FileVariable {
    /// The variable that takes a path, or `None` if the image is known not to have one.
    pub name: Option<String>,
    /// Whether this was confirmed in the image's entrypoint script or source code.
    pub verified: bool,
    /// The behavior if the plain variable is also set. If `name` is `None`, the behavior if `not`
    /// is set.
    pub both: Both,
    /// The file modes that the image accepts, such as `0400`. Empty if it accepts any.
    pub modes: &'static [&'static str],
    /// The user that must be able to read the file.
    pub uid: Option<u32>,
    /// A plausible variable name that the image does not support.
    pub not: Option<&'static str>,
}

/// An image's behavior if both a variable and its `_FILE` variant are set.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Both {
    /// The container stops.
    Fails,
    FileWins,
    VariableWins,
    Unknown,
}

/// One row of the table. It holds from its version until that of the next row for the same variable. Versions before
/// the first row are known to lack its file variable. If that is not certain, they have an unverified row without one.
struct Row {
    variable: &'static str,
    file: &'static str,
    both: Both,
    verified: bool,
    modes: Vec<&'static str>,
    uid: Option<u32>,
    not: Option<&'static str>,
    /// The first image version to which the row applies. Empty for all versions.
    since: &'static str,
}

impl Row {
    fn is_later_than(&self, image: &str) -> bool {
        !self.since.is_empty() && is_before(release(image), self.since)
    }

    /// Returns the variable that takes a file in place of `variable`, or `None` if the image is known to have none.
    fn file_variable(&self, variable: &str) -> Option<String> {
        // With `GF_*__FILE` for `GF_*`, `GF_SMTP_PASSWORD` becomes `GF_SMTP_PASSWORD__FILE`.
        let start = self.variable.trim_end_matches('*');
        let name = self.file.replace('*', variable.strip_prefix(start).unwrap_or(variable));
        Some(name).filter(|it| !it.is_empty())
    }
}

/// Returns the tag of an image, or the last release of a name that has ended.
fn release(image: &str) -> Option<&str> {
    recognize_image(image).map_or_else(|| tag(image), |it| it.release())
}

/// Looks up how an image reads `variable` from a file, such as `POSTGRES_PASSWORD_FILE` for
/// `POSTGRES_PASSWORD` in `postgres:17`. The image may be written with registry, tag and digest.
///
/// Returns `None` if the table has no row for the variable and this version. A service's own command can still keep
/// the image from reading the file.
pub fn file_variable(image: &str, variable: &str) -> Option<FileVariable> {
    let rows = rows_for(image, variable);
    // Each row holds from its version until that of the next one.
    let current = rows.iter().rfind(|it| !it.is_later_than(image));
    // An image that is older than the first row is known to lack that row's file variable, if the row has one.
    let row = current.or_else(|| rows.first().filter(|it| !it.file.is_empty()))?;
    // Such an old image ignores the file variable, and so does a variant without the script that reads it. `not` has
    // the name that users would expect to work.
    if current.is_none() || lacks_file_variables(image) {
        let (both, not) = (Both::Unknown, Some(row.file));
        return Some(FileVariable {
            name: None,
            verified: row.verified,
            both,
            modes: &[],
            uid: None,
            not,
        });
    }

    Some(FileVariable {
        name: row.file_variable(variable),
        verified: row.verified,
        both: row.both,
        modes: &row.modes,
        uid: row.uid,
        not: row.not,
    })
}

/// Returns the rows of an image for a variable, the oldest version first. Those for the exact name win over one with a
/// wildcard.
fn rows_for(image: &str, variable: &str) -> Vec<&'static Row> {
    let exact: Vec<_> = rows_of(image).filter(|it| it.variable == variable).collect();
    if !exact.is_empty() {
        return exact;
    }
    let matches_wildcard = |it: &&Row| {
        it.variable.strip_suffix('*').is_some_and(|prefix| variable.starts_with(prefix))
    };
    let Some(first) = rows_of(image).find(matches_wildcard) else { return Vec::new() };
    rows_of(image).filter(|it| it.variable == first.variable).collect()
}

/// Returns the next version after that of the image that can read `variable` from a file.
pub(crate) fn later_version(image: &str, variable: &str) -> Option<&'static str> {
    let mut rows = rows_for(image, variable).into_iter();
    rows.find(|it| it.is_later_than(image) && !it.file.is_empty()).map(|it| it.since)
}

/// Whether only the newer versions of an image can read `variable` from a file.
pub(crate) fn depends_on_version(image: &str, variable: &str) -> bool {
    rows_for(image, variable).iter().any(|it| !it.since.is_empty())
}

fn lacks_file_variables(image: &str) -> bool {
    program_for_image(image).is_some_and(|it| it.lacks_file_variables)
}

/// Returns the rows that hold for the version and the variant of an image.
fn current_rows(image: &str) -> impl Iterator<Item = &'static Row> {
    let mut begun = rows_of(image)
        .filter(|it| !it.is_later_than(image) && !lacks_file_variables(image))
        .peekable();
    // The rows of a variable are adjacent, and each replaces the one before it.
    std::iter::from_fn(move || {
        let mut row = begun.next()?;
        while let Some(later) = begun.next_if(|it| it.variable == row.variable) {
            row = later;
        }
        Some(row)
    })
}

/// Returns the variable whose value an image reads from the file in `file_variable`, such as `POSTGRES_PASSWORD` for
/// `POSTGRES_PASSWORD_FILE`.
pub(crate) fn plain_variable(image: &str, file_variable: &str) -> Option<String> {
    current_rows(image).find_map(|row| match row.file.split_once('*') {
        Some((start, end)) => {
            let rest = file_variable.strip_circumfix(start, end)?;
            Some(format!("{}{rest}", row.variable.trim_end_matches('*')))
        }
        None => (row.file == file_variable).then(|| row.variable.to_owned()),
    })
}

/// Whether a variable takes the name of a file in `/run/secrets`, and not its path.
pub fn takes_secret_name(image: &str, variable: &str) -> bool {
    program_for_image(image)
        .is_some_and(|program| program.secret_names.iter().any(|name| name == variable))
}

/// Describes the content of the file that a variable names, if that is not the plain value.
pub(crate) fn secret_format(image: &str, variable: &str) -> Option<&'static str> {
    program_for_image(image)?.secret_formats.get(variable).map(String::as_str)
}

/// Returns the value with which a variable such as `POSTGRES_PASSWORD_FILE` names a secret.
pub fn secret_reference(image: &str, variable: &str, secret: &str) -> String {
    let directory = if takes_secret_name(image, variable) { "" } else { "/run/secrets/" };
    let prefix = program_for_image(image).map_or("", |it| &it.secret_prefix);
    format!("{prefix}{directory}{secret}")
}

/// Returns the image's variables that have a `_FILE` variant, each paired with that variant.
pub fn file_variables(image: &str) -> Vec<(&'static str, &'static str)> {
    let named = current_rows(image).filter(|it| !it.file.is_empty() && !it.file.contains('*'));
    named.map(|it| (it.variable, it.file)).collect()
}

/// The rows by image.
#[derive(Default)]
struct Table {
    images: FxHashMap<&'static str, Rows>,
    /// Rows for image patterns such as `linuxserver/*`, each with its name prefix.
    families: Vec<(&'static str, Row)>,
}

/// The rows of one image, parsed on first use.
#[derive(Default)]
struct Rows {
    lines: Vec<&'static str>,
    read: OnceLock<Vec<Row>>,
}

impl Rows {
    fn all(&self) -> &[Row] {
        self.read.get_or_init(|| self.lines.iter().filter_map(|it| row(it)).collect())
    }
}

/// Returns the rows that apply to an image, exact matches before patterns. An image without rows has those
/// of the first name of its program, or of the image that it is like.
fn rows_of(image: &str) -> impl Iterator<Item = &'static Row> + Clone {
    let table = table();
    let known = recognize_image(image);
    let name = known.map_or_else(|| upstream(image), |it| it.name());
    let program = known.map(|it| it.program());
    let others = program.into_iter().flat_map(|it| it.names.iter().take(1).chain(&it.like));
    let mut names = std::iter::once(name).chain(others.map(|it| -> &str { it }));
    let rows = names.find_map(|it| table.images.get(it)).map_or(&[][..], Rows::all);
    let families = table.families.iter().filter(move |(start, _)| name.starts_with(start));
    rows.iter().chain(families.map(|(_, row)| row))
}

/// Returns the built-in table of the variables that images can read from a file, such as `POSTGRES_PASSWORD_FILE`.
fn table() -> &'static Table {
    static TABLE: OnceLock<Table> = OnceLock::new();
    TABLE.get_or_init(|| {
        let lines = include_str!("file_variables.tsv").lines();
        let mut table = Table::default();
        for line in lines.filter(|it| !it.starts_with('#')) {
            let Some((image, _)) = line.split_once('\t') else { continue };
            // A pattern such as `linuxserver/*` applies to a family of images. The lines of a single image are only
            // parsed when it is looked up.
            match image.strip_suffix('*') {
                Some(start) => table.families.extend(row(line).map(|row| (start, row))),
                None => table.images.entry(image).or_default().lines.push(line),
            }
        }
        table
    })
}

/// Parses a line of `file_variables.tsv`, which says how an image reads one variable from a file. Returns `None` if a
/// required column is missing.
fn row(line: &'static str) -> Option<Row> {
    let mut columns = line.split('\t');
    let mut next = || columns.next();
    next()?; // the image
    Some(Row {
        variable: next()?,
        file: next()?,
        // What the image does if both the variable and its `_FILE` variant are set.
        both: match next()? {
            "error" => Both::Fails,
            "file_wins" => Both::FileWins,
            "env_wins" => Both::VariableWins,
            _ => Both::Unknown,
        },
        verified: next()? == "verified",
        modes: next()?.split('|').filter(|it| !it.is_empty()).collect(),
        uid: next()?.parse().ok(),
        // Two optional columns are read: a plausible name that the image doesn't support, and the row's first version.
        not: next().filter(|it| !it.is_empty()),
        since: next().unwrap_or_default(),
    })
}

#[cfg(test)]
mod tests {
    use super::{Both, file_variable, file_variables, table};

    fn name(image: &str, variable: &str) -> Option<String> {
        file_variable(image, variable).and_then(|it| it.name)
    }

    #[test]
    fn images_are_known_by_any_spelling() {
        let file = Some("POSTGRES_PASSWORD_FILE".to_owned());
        for image in [
            "postgres",
            "postgres:16-alpine",
            "docker.io/library/postgres:16",
            "postgres@sha256:00",
        ] {
            assert_eq!(name(image, "POSTGRES_PASSWORD"), file, "{image}");
        }
        assert_eq!(name("me/postgres", "POSTGRES_PASSWORD"), None);
        assert_eq!(name("localhost:5000/postgres", "POSTGRES_PASSWORD"), None);
    }

    #[test]
    fn patterns_expand_to_variable_names() {
        for (image, variable, file) in [
            ("grafana/grafana:11", "GF_SMTP_PASSWORD", "GF_SMTP_PASSWORD__FILE"),
            ("grafana/grafana", "GF_AUTH_X_SECRET", "GF_AUTH_X_SECRET__FILE"),
            ("lscr.io/linuxserver/sonarr:4", "API_KEY", "FILE__API_KEY"),
        ] {
            assert_eq!(name(image, variable).as_deref(), Some(file), "{variable}");
        }
    }

    #[test]
    fn records_unsupported_variables_and_restrictions() {
        let found = file_variable("rabbitmq:4", "RABBITMQ_DEFAULT_PASS").expect("a row");
        assert_eq!((found.name, found.verified), (None, true));
        assert_eq!(found.not, Some("RABBITMQ_DEFAULT_PASS_FILE"));
        assert!(file_variable("rabbitmq:3-alpine", "RABBITMQ_DEFAULT_PASS").is_some());
        assert_eq!(file_variable("rabbitmq:3.8", "RABBITMQ_DEFAULT_PASS"), None);
        let found = file_variable("elasticsearch:8", "ELASTIC_PASSWORD").expect("a row");
        assert_eq!((found.modes, found.uid), (["0400", "0600"].as_slice(), Some(1000)));
        assert_eq!(file_variable("postgres", "POSTGRES_DB").expect("a row").both, Both::Fails);
    }

    #[test]
    fn variables_of_an_image_are_listed() {
        let found = file_variables("postgres:16");
        assert!(found.contains(&("POSTGRES_PASSWORD", "POSTGRES_PASSWORD_FILE")), "{found:?}");
        assert_eq!(file_variables("me/postgres"), []);
    }

    #[test]
    fn every_row_is_read() {
        let lines = include_str!("file_variables.tsv").lines().count() - 1;
        let named = table().images.values().map(|it| it.all().len()).sum::<usize>();
        assert_eq!(named + table().families.len(), lines);
    }
}
