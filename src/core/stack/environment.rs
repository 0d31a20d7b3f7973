//! What Docker's client sees, and which client it is.

use std::collections::{BTreeMap, BTreeSet};
use std::ops::Deref;
use std::sync::{Arc, OnceLock};

use crate::image::facts::DeployImages;
use crate::secret;
use crate::stack::loader::Loader;
use crate::stack::unknown::Unknown;
use crate::value::day::Day;
use crate::value::release::Release;

/// Variables by name, and the release of the client. A copy shares the variables, as many stacks
/// are read with the same ones.
#[derive(Clone, Debug, Default)]
pub struct Environment {
    variables: Arc<Variables>,
    given: Arc<Given>,
    assumed: Arc<BTreeSet<String>>,
    unknown: Arc<Unknown>,
    loader: Option<Arc<dyn Loader>>,
    images: Arc<DeployImages>,
    release: Release,
    today: Option<Day>,
}

/// Variables that get their values when the stack is deployed, from a script, a pipeline or a file that
/// the repository does not keep: nobody can say which values, and none of them is missing.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Given {
    pub names: BTreeSet<String>,
    /// Whether there may be more names, as with an env file that only the server has.
    pub others: bool,
}

impl Given {
    pub fn holds(&self, name: &str) -> bool {
        self.others || self.names.contains(name)
    }

    pub fn is_empty(&self) -> bool {
        !self.others && self.names.is_empty()
    }
}

#[derive(Debug, Default)]
struct Variables {
    values: BTreeMap<String, String>,
    credentials: OnceLock<Vec<String>>,
}

impl Environment {
    /// Without any variable.
    pub fn new() -> Self {
        Self::default()
    }

    /// The same values, and what else is given when the stack is deployed.
    pub fn with(&self, given: Given) -> Self {
        Self { given: Arc::new(given), ..self.clone() }
    }

    /// What has its value only when the stack is deployed.
    pub fn given(&self) -> &Given {
        &self.given
    }

    /// Returns the same environment for a deploy with unknown inputs.
    #[doc(hidden)]
    pub fn with_unknown(self, unknown: Unknown) -> Self {
        Self { unknown: Arc::new(unknown), ..self }
    }

    /// Returns the inputs of the deploy that are unknown.
    #[doc(hidden)]
    pub fn unknown(&self) -> &Arc<Unknown> {
        &self.unknown
    }

    /// Returns the same environment with `defaults` for the variables that are unset or only assumed.
    #[doc(hidden)]
    pub fn with_defaults(self, defaults: &BTreeMap<String, String>) -> Self {
        let (mut values, mut assumed) = (BTreeMap::clone(&self), BTreeSet::clone(&self.assumed));
        for (name, value) in defaults {
            if assumed.remove(name) || !values.contains_key(name) {
                values.insert(name.clone(), value.clone());
            }
        }
        Self { variables: Self::from(values).variables, assumed: Arc::new(assumed), ..self }
    }

    /// Returns the same environment for a deploy tool that changes the stack before Docker reads it.
    #[doc(hidden)]
    pub fn with_loader(self, loader: Arc<dyn Loader>) -> Self {
        Self { loader: Some(loader), ..self }
    }

    /// Returns the loader of the deploy tool.
    pub(crate) fn loader(&self) -> Option<&dyn Loader> {
        self.loader.as_deref()
    }

    /// The same variables, of which those that `sure` lacks are only assumed: a `.env` next to the stack sets
    /// them, and nothing says that the deploy reads it.
    pub fn assuming_more_than(self, sure: &Self) -> Self {
        let assumed = self.keys().filter(|it| !sure.contains_key(*it)).cloned().collect();
        Self { assumed: Arc::new(assumed), ..self }
    }

    /// The names of the variables that are only assumed to be set.
    pub fn assumed(&self) -> &Arc<BTreeSet<String>> {
        &self.assumed
    }

    /// The same variables for the client of a release; without this it is the newest.
    pub fn with_release(self, release: Release) -> Self {
        Self { release, ..self }
    }

    /// Returns the same environment with facts about the images of the deploy.
    #[doc(hidden)]
    pub fn with_images(self, images: DeployImages) -> Self {
        Self { images: Arc::new(images), ..self }
    }

    /// Returns the facts about the images of the deploy.
    #[doc(hidden)]
    pub fn images(&self) -> &Arc<DeployImages> {
        &self.images
    }

    /// The client that reads the stack.
    pub fn release(&self) -> Release {
        self.release
    }

    /// The same on a day: what ends on some day is judged by it.
    pub fn with_today(self, today: Day) -> Self {
        Self { today: Some(today), ..self }
    }

    /// The day on which the stack is read, where that is known.
    pub fn today(&self) -> Option<Day> {
        self.today
    }

    /// The values, or parts of them, that are credentials.
    pub fn credentials(&self) -> &[String] {
        self.variables.credentials.get_or_init(|| {
            let found = self.iter().flat_map(|(name, value)| {
                let ranges = secret::in_variable(name, value);
                ranges.into_iter().map(|it| value[it].to_owned())
            });
            found.collect()
        })
    }
}

impl Deref for Environment {
    type Target = BTreeMap<String, String>;

    fn deref(&self) -> &Self::Target {
        &self.variables.values
    }
}

impl From<BTreeMap<String, String>> for Environment {
    fn from(values: BTreeMap<String, String>) -> Self {
        let variables = Arc::new(Variables { values, ..Variables::default() });
        Self { variables, ..Self::default() }
    }
}

impl FromIterator<(String, String)> for Environment {
    fn from_iter<I: IntoIterator<Item = (String, String)>>(variables: I) -> Self {
        variables.into_iter().collect::<BTreeMap<_, _>>().into()
    }
}
