//! The advice for a config or a secret whose content has changed.

use swarm_plan_core::plan::diff::{Change, Diff};
use swarm_plan_core::stack::{Object, Stack};
use swarm_plan_core::value::namespace::Namespace;

use crate::models::message_format::backticked_snippet;
use crate::models::mounts::{bind_source, path_contains};
use crate::rules::advice::ActionCost;

/// The edit that gives a config or secret a name that the swarm does not have yet.
pub(crate) enum ObjectRename {
    /// Set its `name` to this.
    Name(String),
    /// Change its key to this.
    Key(String),
}

impl ObjectRename {
    /// If the stack `shares_files`, a `name` there would give its object to all stacks, so the key has to change.
    pub(crate) fn of(change: &Change, diff: &Diff, shares_files: bool) -> Self {
        let exists = |name: &str| {
            diff.running.secrets.contains_key(name) || diff.running.configs.contains_key(name)
        };
        let name = next_name(&change.name, &exists);
        let namespace = Namespace(diff.name);
        let is_key = namespace.key_of(&change.name) == change.key.as_deref();

        match namespace.key_of(&name) {
            Some(key) if shares_files && is_key => Self::Key(key.to_owned()),
            _ => Self::Name(name),
        }
    }
}

/// Describes the [`ObjectRename`] for a changed object.
pub(crate) fn new_name(change: &Change, diff: &Diff, shares_files: bool) -> String {
    let word = change.object.word();
    match ObjectRename::of(change, diff, shares_files) {
        ObjectRename::Key(key) => {
            format!(
                "give the {word} a new key, such as {}, and keep its `target`",
                backticked_snippet(&key)
            )
        }
        ObjectRename::Name(name) => {
            format!(
                "give the {word} a new name, such as {}",
                backticked_snippet(&format!("name: {name}"))
            )
        }
    }
}

/// Returns what it takes to deploy an edit of the file with this absolute path.
pub(super) fn of_edit(path: &str, stack: &Stack) -> Option<ActionCost> {
    if is_fixed_config(path, stack) {
        return Some(ActionCost::Name(Object::Config));
    }
    let mut sources = stack.services.iter().flat_map(|it| &it.volumes).filter_map(bind_source);
    sources.any(|it| it.value != "/" && path_contains(it, path)).then_some(ActionCost::NeedsRestart)
}

/// Whether the file with this absolute path is a config whose name no variable changes.
fn is_fixed_config(path: &str, stack: &Stack) -> bool {
    let fixed = stack
        .configs
        .iter()
        .filter(|it| it.value.name.as_ref().is_none_or(|it| !it.place.is_interpolated()));
    fixed.filter_map(|it| it.file.as_ref()).any(|it| it.value == path)
}

/// Returns the next unused versioned name: `site_v2` after `site`, `site_v3` after `site_v2`.
fn next_name(name: &str, exists: &dyn Fn(&str) -> bool) -> String {
    let stem = name.trim_end_matches(|it: char| it.is_ascii_digit());
    let (stem, mut number) = match name[stem.len()..].parse::<u32>() {
        Ok(number) if stem.trim_end_matches('v').ends_with(['_', '-', '.']) => {
            (stem.to_owned(), number)
        }
        _ => (format!("{name}_v"), 1),
    };

    loop {
        number = number.saturating_add(1);
        let next = format!("{stem}{number}");
        if !exists(&next) || number == u32::MAX {
            return next;
        }
    }
}

#[cfg(test)]
mod tests {
    use super::next_name;

    #[test]
    fn suggested_name_is_unused() {
        let exists = |name: &str| name == "shop_site_v2";
        assert_eq!(next_name("shop_site", &exists), "shop_site_v3");
        assert_eq!(next_name("site-7", &exists), "site-8");
        assert_eq!(next_name("shop_site_v1", &exists), "shop_site_v3");
        assert_eq!(next_name("ipv4", &|_| false), "ipv4_v2");
        assert_eq!(next_name("tls1", &|_| false), "tls1_v2");
    }
}
