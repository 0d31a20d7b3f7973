//! Known limits of single programs, according to the table of programs.

use crate::image::product::program;
use crate::image::{repository, table};

/// Whether the variable names a file from which the program reads a secret with its final newline.
pub fn keeps_newline(image: &str, variable: &str) -> bool {
    let matches = |pattern: &String| {
        let (start, end) = pattern.split_once('*').unwrap_or((pattern, ""));
        variable.starts_with(start) && variable.ends_with(end)
    };
    // All images of LinuxServer share their start script.
    let is_of_linuxserver = || repository(image).rsplit('/').nth(1) == Some("linuxserver");
    variable.starts_with("FILE__") && is_of_linuxserver()
        || program(image).is_some_and(|it| it.keeps_newline.iter().any(matches))
}

/// The directory of the image's SQLite database. `None` if it has none, or if one of the variables
/// selects another database. Many people publish images of such programs, so the end of the name is enough.
pub fn sqlite_directory<'a>(
    image: &str,
    mut variables: impl Iterator<Item = &'a str>,
) -> Option<&'static str> {
    fn product(name: &str) -> Option<&str> {
        name.strip_suffix("/server").unwrap_or(name).rsplit('/').next()
    }
    let own = product(repository(image));
    let mut rows = table::containing("sqlite =").map(|it| it.program);
    let sqlite = rows.find(|it| it.names.iter().any(|it| product(it) == own))?.sqlite.as_ref()?;
    let is_replaced =
        sqlite.unless.as_ref().is_some_and(|other| variables.any(|it| it.starts_with(other)));
    (!is_replaced).then_some(&sqlite.path)
}
