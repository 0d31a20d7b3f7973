//! Selects the files that discovery reads, by their names.
//!
//! Two versions of a repository have nearly the same paths, so only those that the last version lacked are examined.

use std::cell::RefCell;
use std::sync::Arc;

use crate::repository::discovery::base::purpose::PathPurposes;
use crate::repository::discovery::base::script_format::{ScriptFormat, detect_script_format};
use crate::repository::discovery::reading::stack_file::may_be_template;

/// How discovery treats a file, judging only by its path.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum NameKind {
    Script(ScriptFormat),
    /// It has no known format, but can be the template of a stack.
    PossibleTemplate,
    Irrelevant,
}

impl NameKind {
    fn of(path: &str) -> Self {
        match detect_script_format(path) {
            Some(format) => Self::Script(format),
            None if may_be_template(path) && !PathPurposes::default().is_illustration(path) => {
                Self::PossibleTemplate
            }
            None => Self::Irrelevant,
        }
    }
}

/// The sorted paths of one version of a repository, and the kind of each.
#[derive(Clone, Default)]
pub(super) struct NameKinds {
    paths: Arc<[String]>,
    kinds: Arc<[NameKind]>,
}

impl NameKinds {
    /// Returns the kinds of these sorted `paths`.
    pub(super) fn of(paths: &Arc<[String]>) -> Self {
        thread_local!(static LAST: RefCell<NameKinds> = RefCell::default());

        LAST.with_borrow_mut(|last| {
            *last = last.updated(paths, NameKind::of);
            last.clone()
        })
    }

    /// Returns each path with its kind.
    pub(super) fn iter(&self) -> impl Iterator<Item = (&String, NameKind)> {
        self.paths.iter().zip(self.kinds.iter().copied())
    }

    /// Returns the kinds of another version's `paths`, and calls `examine` only for those that this version lacks.
    fn updated(&self, paths: &Arc<[String]>, mut examine: impl FnMut(&str) -> NameKind) -> Self {
        let mut known = self.iter().peekable();
        let kinds = paths.iter().map(|path| {
            while let Some((old, kind)) = known.next_if(|(old, _)| *old <= path) {
                if old == path {
                    return kind;
                }
            }
            examine(path)
        });
        Self { kinds: kinds.collect(), paths: Arc::clone(paths) }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn another_version_examines_only_its_new_paths() {
        let list = |paths: &[&str]| paths.iter().map(|it| (*it).to_owned()).collect();
        let old = list(&["a.png", "b.sh", "gone.yml", "stack.yml.in", "z.sh"]);
        let new = list(&["Makefile", "a.png", "c.yml", "stack.yml.in", "zz.png"]);

        let mut examined = Vec::new();
        let kinds = NameKinds::default().updated(&old, NameKind::of).updated(&new, |path| {
            examined.push(path.to_owned());
            NameKind::of(path)
        });

        assert_eq!(examined, ["Makefile", "c.yml", "zz.png"]);
        let expected = [
            NameKind::Script(ScriptFormat::Make),
            NameKind::Irrelevant,
            NameKind::Script(ScriptFormat::Yaml),
            NameKind::PossibleTemplate,
            NameKind::Irrelevant,
        ];
        assert_eq!(*kinds.kinds, expected);
    }
}
