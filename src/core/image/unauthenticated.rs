//! Servers that require no authentication by default.

use crate::image::product::program_for_image;
use crate::image::program::Program;

/// Returns the default port of the web interface that [`is_open_page`] checks.
pub fn page_port(image: &str) -> Option<u32> {
    Some(page(image)?.ports.first()?.number)
}

/// Returns the row of a web interface or an API that has no login by default.
fn page(image: &str) -> Option<&'static Program> {
    program_for_image(image).filter(|it| it.open.is_some() && it.speaks.is_empty())
}

/// Whether this image's server runs without authentication, given its command and the names of its
/// variables.
pub fn is_open<'a>(
    image: &str,
    command: impl Iterator<Item = &'a str>,
    variables: impl Iterator<Item = &'a str>,
) -> bool {
    lacks_login(program_for_image(image).filter(|it| !it.speaks.is_empty()), command, variables)
}

/// Whether the web page or the API of this image works without a password.
pub fn is_open_page<'a>(
    image: &str,
    command: impl Iterator<Item = &'a str>,
    variables: impl Iterator<Item = &'a str>,
) -> bool {
    lacks_login(page(image), command, variables)
}

fn lacks_login<'a>(
    program: Option<&Program>,
    mut command: impl Iterator<Item = &'a str>,
    mut variables: impl Iterator<Item = &'a str>,
) -> bool {
    let Some(open) = program.and_then(|it| it.open.as_ref()) else { return false };
    let is_auth_option =
        |word: &str| open.options.iter().any(|it| word.to_ascii_lowercase().contains(it));
    let is_auth_variable = |name: &str| open.variables.iter().any(|it| name.starts_with(it));
    !command.any(is_auth_option) && !variables.any(is_auth_variable)
}
