//! The environment in which the Docker client runs: its variables and its release.

use std::collections::{BTreeMap, BTreeSet};
use std::ops::Deref;
use std::path::PathBuf;
use std::sync::{Arc, OnceLock};

use crate::image::facts::DeployImages;
use crate::memo::Memo;
use crate::secret;
use crate::stack::env_placeholders::EnvPlaceholders;
use crate::stack::joined::JoinedText;
use crate::stack::loader::StackLoader;
use crate::stack::unknown::UnknownDeployInputs;
use crate::value::client::DockerClient;
use crate::value::day::Day;
use crate::value::release::Release;

/// The variables and the release of the Docker client. Clones share the variables, so they are
/// cheap.
#[derive(Clone, Debug, Default)]
pub struct Environment {
    variables: Arc<Variables>,
    deploy_time_variables: Arc<DeployTimeVariables>,
    assumed: Arc<BTreeSet<String>>,
    unknown: Arc<UnknownDeployInputs>,
    env_placeholders: Arc<EnvPlaceholders>,
    script: Option<Arc<DeployScript>>,
    loader: Option<Arc<dyn StackLoader>>,
    joined_texts: Arc<Vec<JoinedText>>,
    images: Arc<DeployImages>,
    client: DockerClient,
    today: Option<Day>,
}

/// The script or pipeline that deploys a stack.
#[derive(Debug)]
pub struct DeployScript {
    /// Its absolute path.
    pub path: PathBuf,
    /// The absolute path of its repository.
    pub root: PathBuf,
    /// The absolute paths of the other files of its runs: the scripts that call it, and those that it calls or loads.
    pub other_files: Vec<PathBuf>,
}

/// Variables that are set only at deploy time, by a script, a pipeline or an uncommitted file.
/// Their values are unknown, but they are not reported as unset.
///
/// For example, `export TAG=$(git rev-parse HEAD)` puts `TAG` in `names`. Loading an env file that exists
/// only on the server sets `others`, because even the names in it are unknown. The two differ for defaults:
/// `${TAG:-latest}` is unknown if `TAG` is in `names`, but is taken as `latest` with `others` alone.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct DeployTimeVariables {
    pub names: BTreeSet<String>,
    /// Whether other variables may be set too, for example by an env file that exists only on the
    /// server.
    pub others: bool,
}

impl DeployTimeVariables {
    /// Whether the variable is, or may be, set at deploy time.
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
    /// Creates an environment without variables.
    pub fn new() -> Self {
        Self::default()
    }

    /// Returns a copy in which the `given` variables are set at deploy time.
    pub fn with(&self, given: DeployTimeVariables) -> Self {
        Self { deploy_time_variables: Arc::new(given), ..self.clone() }
    }

    /// Returns a copy in which only the deploy knows the values of these variables.
    #[doc(hidden)]
    pub fn with_unknown_values(&self, names: &BTreeSet<String>) -> Self {
        let mut values = BTreeMap::clone(self);
        values.retain(|name, _| !names.contains(name));
        let given = DeployTimeVariables {
            names: &self.deploy_time_variables.names | names,
            others: self.deploy_time_variables.others,
        };
        let assumed = Arc::new(&*self.assumed - names);
        Self { variables: Self::from(values).variables, assumed, ..self.with(given) }
    }

    /// Returns the same environment for the deploy in a script.
    #[doc(hidden)]
    #[must_use]
    pub fn with_script(self, script: Option<DeployScript>) -> Self {
        Self { script: script.map(Arc::new), ..self }
    }

    /// Returns the script that deploys the stack, if it is known.
    pub(crate) fn script(&self) -> Option<Arc<DeployScript>> {
        self.script.clone()
    }

    /// Returns the variables that are set only at deploy time.
    pub fn given(&self) -> &DeployTimeVariables {
        &self.deploy_time_variables
    }

    /// Returns the same environment for a deploy with unknown inputs.
    #[doc(hidden)]
    pub fn with_unknown(self, unknown: UnknownDeployInputs) -> Self {
        Self { unknown: Arc::new(unknown), ..self }
    }

    /// Returns the inputs of the deploy that are unknown.
    #[doc(hidden)]
    pub fn unknown(&self) -> &Arc<UnknownDeployInputs> {
        &self.unknown
    }

    /// Returns the same environment for a deploy that fills in its env files.
    #[doc(hidden)]
    pub fn with_env_placeholders(self, placeholders: EnvPlaceholders) -> Self {
        Self { env_placeholders: Arc::new(placeholders), ..self }
    }

    /// Returns the placeholders in the env files of the deploy.
    #[doc(hidden)]
    pub fn env_placeholders(&self) -> &Arc<EnvPlaceholders> {
        &self.env_placeholders
    }

    /// Returns the same environment with `defaults` for the variables that are unset or only assumed.
    #[doc(hidden)]
    pub fn with_defaults(self, defaults: &BTreeMap<String, String>) -> Self {
        let mut values = BTreeMap::clone(&self);
        let mut assumed = BTreeSet::clone(&self.assumed);
        for (name, value) in defaults {
            if assumed.remove(name) || !values.contains_key(name) {
                values.insert(name.clone(), value.clone());
            }
        }
        Self { variables: Self::from(values).variables, assumed: Arc::new(assumed), ..self }
    }

    /// Returns the same environment for a deploy tool that changes the stack before Docker reads it.
    #[doc(hidden)]
    pub fn with_loader(self, loader: Arc<dyn StackLoader>) -> Self {
        Self { loader: Some(loader), ..self }
    }

    /// Returns the loader of the deploy tool.
    pub(crate) fn loader(&self) -> Option<&dyn StackLoader> {
        self.loader.as_deref()
    }

    /// Returns the same environment for a deploy that joins some of its files before Docker reads them.
    #[doc(hidden)]
    #[must_use]
    pub fn with_joined_texts(self, texts: Vec<JoinedText>) -> Self {
        Self { joined_texts: Arc::new(texts), ..self }
    }

    /// Returns the groups of files that Docker reads as one text each.
    #[doc(hidden)]
    pub fn joined_texts(&self) -> &[JoinedText] {
        &self.joined_texts
    }

    /// Marks every variable that is not in `sure` as assumed. Such variables come from a `.env`
    /// file that the deploy is not known to read.
    pub fn assuming_more_than(self, sure: &Self) -> Self {
        let assumed = self.keys().filter(|it| !sure.contains_key(*it)).cloned().collect();
        Self { assumed: Arc::new(assumed), ..self }
    }

    /// The names of the variables that are only assumed to be set.
    pub fn assumed(&self) -> &Arc<BTreeSet<String>> {
        &self.assumed
    }

    /// Sets the release of the Docker client. The default is the newest.
    pub fn with_release(self, release: Release) -> Self {
        self.with_client(release.into())
    }

    /// Sets the Docker client, which can be older than any [`Release`].
    #[doc(hidden)]
    pub fn with_client(self, client: DockerClient) -> Self {
        Self { client, ..self }
    }

    /// Returns the Docker client.
    #[doc(hidden)]
    pub fn client(&self) -> DockerClient {
        self.client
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

    /// Returns the release of the Docker client.
    pub fn release(&self) -> Release {
        self.client.release()
    }

    /// Sets the current date, which is compared with end-of-life dates.
    pub fn with_today(self, today: Day) -> Self {
        Self { today: Some(today), ..self }
    }

    /// Returns the current date, if it was set.
    pub fn today(&self) -> Option<Day> {
        self.today
    }

    /// Returns the credentials in the values of the variables.
    pub fn credentials(&self) -> &[String] {
        static FOUND: Memo<Vec<String>> = Memo::new();
        let search = || {
            let found = self.iter().flat_map(|(name, value)| {
                let ranges = secret::in_variable(name, value);
                ranges.into_iter().map(|it| value[it].to_owned())
            });
            found.collect()
        };

        let texts = self.iter().flat_map(|(name, value)| [name, value]);
        self.variables.credentials.get_or_init(|| FOUND.of_list(texts, search))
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
