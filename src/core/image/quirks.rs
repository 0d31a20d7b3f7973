//! Known limits of single programs, according to the table of programs.

use std::sync::LazyLock;

use rustc_hash::FxHashMap;

use crate::image::product::program_for_image;
use crate::image::{image_repository_name, table};

/// Whether the variable names a file from which the program reads a secret with its final newline.
pub fn keeps_newline(image: &str, variable: &str) -> bool {
    let matches = |pattern: &String| {
        let (start, end) = pattern.split_once('*').unwrap_or((pattern, ""));
        variable.starts_with(start) && variable.ends_with(end)
    };
    // All images of LinuxServer share their start script.
    let is_of_linuxserver =
        || image_repository_name(image).rsplit('/').nth(1) == Some("linuxserver");
    (variable.starts_with("FILE__") && is_of_linuxserver())
        || program_for_image(image).is_some_and(|it| it.keeps_newline.iter().any(matches))
}

/// Returns the file or directory of the image's SQLite database. `None` if it has none, or if one of the
/// `variables`, which are names and values, selects another database.
///
/// For example, Grafana keeps one in `/var/lib/grafana`, unless a variable that starts with `GF_DATABASE_` chooses
/// another database. The table of programs has that prefix in `unless`.
pub fn sqlite_path<'a>(
    image: &str,
    variables: impl Iterator<Item = (&'a str, &'a str)>,
) -> Option<&'a str> {
    // An unknown image is taken to run the same program as a known one whose name ends alike, its `namesake`.
    let sqlite = program_for_image(image)
        .or_else(|| program_for_image(namesake(image)?))?
        .sqlite
        .as_ref()?;
    let is_database_variable =
        |name: &str| sqlite.unless.as_ref().is_some_and(|it| name.starts_with(it));
    let settings: Vec<_> = variables.filter(|(name, _)| is_database_variable(name)).collect();

    // A variable such as `DATABASE_URL=sqlite:///data/db.sqlite3` can move the file. A further `:` means another
    // kind of URL, and a `$` an unknown value.
    let configured_file = settings.iter().find_map(|(name, value)| {
        let path = value.trim_prefix("sqlite://");
        (name.ends_with("_URL") && !path.is_empty() && !path.contains([':', '$'])).then_some(path)
    });

    let is_other_database =
        !settings.is_empty() && !settings.iter().any(|(_, value)| value.starts_with("sqlite"));
    match configured_file {
        Some(path) if path.starts_with('/') => Some(path),
        None if is_other_database => None,
        // The database is SQLite, but no variable gives an absolute path, so use the image's default.
        _ => Some(&sqlite.path),
    }
}

/// Returns the known image whose name ends like that of an unknown one. Many people publish images of one
/// program. They differ in most facts, but not in the kind of the database.
fn namesake(image: &str) -> Option<&'static str> {
    fn end(name: &str) -> Option<&str> {
        name.trim_suffix("/server").rsplit('/').next()
    }
    static BY_END: LazyLock<FxHashMap<Option<&str>, &str>> = LazyLock::new(|| {
        let mut index = FxHashMap::default();
        for name in table::names() {
            index.entry(end(name)).or_insert(name);
        }
        index
    });

    BY_END.get(&end(image_repository_name(image))).copied()
}
