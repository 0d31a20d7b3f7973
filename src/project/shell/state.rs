//! What a script knows at one point of its way.

use std::collections::{BTreeMap, BTreeSet};
use std::ops::{Deref, DerefMut};
use std::rc::Rc;

use crate::project::placeholder;
use crate::project::shell::Processing;

/// One way through a script: where nobody can say which branch is taken, there are several.
#[derive(Clone, Debug, Default, PartialEq)]
pub(in crate::project) struct State {
    pub(in crate::project) variables: Variables,
    /// What programs see: variables that are exported, or that the surroundings give.
    pub(in crate::project) given: BTreeSet<String>,
    /// Whether the surroundings may give others.
    pub(in crate::project) others: bool,
    /// Files that were read into the environment.
    pub(in crate::project) env_files: Vec<String>,
    /// Where the script may stand: the likeliest folder first.
    pub(in crate::project) folders: Vec<String>,
    /// `set -a`
    pub(super) exports_all: bool,
    pub(super) input: Output,
    pub(super) output: Output,
    pub(super) flow: Flow,
}

/// Variables by name. Ways through a script share them until one changes them.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(in crate::project) struct Variables(Rc<BTreeMap<String, String>>);

impl Deref for Variables {
    type Target = BTreeMap<String, String>;

    fn deref(&self) -> &Self::Target {
        &self.0
    }
}

impl DerefMut for Variables {
    fn deref_mut(&mut self) -> &mut Self::Target {
        Rc::make_mut(&mut self.0)
    }
}

/// Whether commands go on.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(super) enum Flow {
    #[default]
    On,
    /// `continue`: until the next turn.
    Next,
    /// `return`: until the end of the function.
    Returned,
    /// `exit`
    Ended,
}

/// What a program prints.
#[derive(Clone, Debug, Default, PartialEq)]
pub(in crate::project) struct Output {
    /// Its text, where it is known.
    pub(in crate::project) text: Option<String>,
    /// Whether a program chose or changed some of what its sources hold.
    pub(in crate::project) is_changed: bool,
    /// The files that it is made of, as the script names them, and the folders that it stands in.
    pub(in crate::project) sources: Vec<Source>,
    /// Env files whose values were put in.
    pub(in crate::project) env_files: Vec<String>,
    /// Whether values may come from an env file that the repository does not keep.
    pub(in crate::project) others: bool,
    /// The programs that produced it from its sources.
    pub(in crate::project) processing: Processing,
}

/// A file as a script names it.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(in crate::project) struct Source {
    pub(in crate::project) path: String,
    pub(in crate::project) folders: Vec<String>,
}

impl State {
    /// The value of a variable, as far as it is known.
    pub(super) fn value(&self, name: &str) -> String {
        self.variables.get(name).cloned().unwrap_or_else(|| placeholder::variable(name, None))
    }

    pub(super) fn set(&mut self, name: &str, value: String) {
        if self.exports_all {
            self.given.insert(name.to_owned());
        }
        self.variables.insert(name.to_owned(), value);
    }

    /// A file as it is named from here.
    pub(super) fn source(&self, path: &str) -> Source {
        Source { path: path.to_owned(), folders: self.folders.clone() }
    }

    /// The same way, once some unknown values are known.
    pub(super) fn bound(&self, values: &[(String, String)]) -> Self {
        let mut state = self.clone();
        if values.is_empty() {
            return state;
        }
        for it in state.variables.values_mut() {
            *it = placeholder::bind(it, values);
        }
        for (name, value) in values {
            if !name.is_empty() {
                state.variables.entry(name.clone()).or_insert_with(|| value.clone());
            }
        }
        state
    }
}

impl Output {
    pub(super) fn is_empty(&self) -> bool {
        *self == Self::default()
    }

    /// What two programs print one after the other.
    pub(super) fn add(&mut self, more: Self) {
        if self.is_empty() {
            *self = more;
            return;
        }
        self.text = match (self.text.take(), more.text) {
            (Some(a), Some(b)) => Some(a + &b),
            _ => None,
        };
        self.sources.extend(more.sources);
        self.env_files.extend(more.env_files);
        self.others |= more.others;
        self.processing.then(&more.processing);
        self.is_changed |= more.is_changed;
    }
}
