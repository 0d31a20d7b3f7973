//! Default passwords that only repeat the name of a user, as `${DB_PASSWORD:-shop}` does next to `DB_USER: shop`.

use rustc_hash::FxHashSet;

use super::{Exposure, has_shape};
use crate::secret::LeakSeverity;
use crate::secret::unmistakable::is_unmistakable;
use crate::source::{Sources, Span};
use crate::stack::Stack;

/// Gives such defaults the severity of a sample such as `${DB_PASSWORD:-changeme}`.
pub(super) fn lower(found: &mut [Exposure], stack: &Stack, sources: &Sources) {
    let mut users = None;
    for exposure in found.iter_mut().filter(|it| it.leak.in_default && !has_shape(&it.leak)) {
        let text = &sources.get(exposure.span.source).text;
        let Some(value) = text.get(exposure.span.range()) else { continue };
        let users = users.get_or_insert_with(|| user_names(stack, sources));

        let is_user =
            users.contains(value) || user_before(&text[..exposure.span.start()]) == Some(value);
        if is_user && !is_unmistakable(value) {
            exposure.leak.gravity = exposure.leak.gravity.min(LeakSeverity::Minor);
        }
    }
}

/// Returns the user names in a stack: the values and defaults of variables that end in `USER` or `USERNAME`. For
/// example, `DB_USER: shop` and `${DB_USER:-shop}` both give `shop`.
///
/// `lower` looks for default passwords that only repeat one of them.
fn user_names<'a>(stack: &'a Stack, sources: &'a Sources) -> FxHashSet<&'a str> {
    let names_user = |name: &str| {
        let name = name.to_ascii_lowercase();
        name.ends_with("user") || name.ends_with("username")
    };
    // Finds the `shop` in `${NAME:-shop}` or `${NAME-shop}`.
    let default_in = |span: Span| {
        let written = sources.get(span.source).text.get(span.range())?;
        Some(written.split_once("${")?.1.split_once('-')?.1.split_once('}')?.0)
    };

    let variables = stack.services.iter().flat_map(|it| &it.environment);
    let values = variables.filter(|it| names_user(&it.name)).filter_map(|it| it.value.as_ref());
    let defaults = stack
        .variables
        .iter()
        .filter(|it| names_user(&it.name))
        .filter_map(|it| default_in(it.span));
    values
        .flat_map(|it| [Some(it.as_str()), default_in(it.span())])
        .flatten()
        .chain(defaults)
        .collect()
}

/// Returns the user at the end of a text such as `postgres://shop:${PASSWORD:-` or `…/${NAME:-shop}:${PASSWORD:-`.
fn user_before(text: &str) -> Option<&str> {
    let (login, _) = text.rsplit_once("${")?;
    let login = login.strip_suffix(':')?;
    match login.strip_suffix('}') {
        Some(variable) => Some(variable.rsplit_once("${")?.1.split_once('-')?.1),
        None => login.rsplit('/').next(),
    }
}
