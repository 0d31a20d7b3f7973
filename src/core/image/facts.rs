//! Facts about the images of a deploy, as a registry, a manager or a Dockerfile reports them.

use std::collections::BTreeMap;
use std::fmt;

use serde::{Deserialize, Deserializer};
use serde_json::Value;

use crate::image::layout::{ImageLayout, absolute};

/// The results of looking up the images of one deploy, and how that deploy treats images.
#[derive(Clone, Debug, Default, Deserialize)]
#[serde(default)]
pub struct DeployImages {
    /// The images that were looked up, by their name in the stack file after interpolation.
    pub images: BTreeMap<String, ImageFacts>,
    /// Whether the deploy has `--resolve-image never`.
    pub never_resolves: bool,
    /// Whether the deploy has `--resolve-image changed`.
    pub resolves_only_changed: bool,
    /// Whether the deploy has `--with-registry-auth`, or `None` if its command is unknown.
    pub with_registry_auth: Option<bool>,
    /// The `docker login` commands that run before the deploy.
    pub logins: Vec<ScriptLogin>,
}

/// A `docker login` command in a deploy script.
#[derive(Clone, Debug, Default, PartialEq, Eq, Deserialize)]
#[serde(default)]
pub struct ScriptLogin {
    /// The host of the registry, or `docker.io`. Empty if it is not known.
    pub registry: String,
    /// The user name, if the script shows it.
    pub user: Option<String>,
    /// Why the password expires, if the script shows that it does.
    pub expiry: Option<Expiry>,
}

/// A kind of password for a registry that is valid only for a short time.
#[derive(Clone, Debug, PartialEq, Eq, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Expiry {
    /// The token of a CI job, with the name of its variable.
    JobToken(String),
    /// A password of Amazon ECR.
    Ecr,
    /// An access token of Google Cloud.
    Google,
    /// An access token of Azure.
    Azure,
}

impl Expiry {
    /// Whether a registry belongs to the cloud that issues this password.
    pub fn is_of_cloud_registry(&self, host: &str) -> bool {
        match self {
            Self::Ecr => host.contains(".dkr.ecr."),
            Self::Google => host.ends_with("gcr.io") || host.ends_with(".pkg.dev"),
            Self::Azure => host.ends_with(".azurecr.io"),
            Self::JobToken(_) => false,
        }
    }
}

/// The result of looking up one image.
#[derive(Clone, Debug, Default, Deserialize)]
#[serde(default)]
pub struct ImageFacts {
    pub access: Access,
    /// The digest that the tag points to. For several platforms, it is the digest of the index.
    pub digest: Option<String>,
    /// The platforms that the image is built for. Empty if they are unknown.
    pub platforms: Vec<ImagePlatform>,
    /// Whether Swarm does not learn the platforms, as for a single OCI manifest.
    pub hides_platforms: bool,
    /// Whether the manager cannot reach the registry, so that the lookup of a deploy would fail too.
    pub is_unreachable: bool,
    /// The config. Only a registry reports it.
    pub config: Option<ImageConfig>,
    /// The reason why some or all facts are missing, as a clause for the user.
    pub problem: Option<String>,
}

impl ImageFacts {
    /// Returns the facts of an image about which nothing could be learned.
    pub fn unknown(problem: impl Into<String>) -> Self {
        Self { problem: Some(problem.into()), ..Self::default() }
    }

    /// Returns whether the registry has the image.
    pub fn exists(&self) -> bool {
        matches!(self.access, Access::Readable | Access::Private)
    }
}

/// The answer of a registry to a request for an image.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Deserialize)]
#[serde(rename_all = "lowercase")]
pub enum Access {
    /// There was no usable answer.
    #[default]
    Unknown,
    /// The image exists, and nothing shows that it needs a login.
    Readable,
    /// The image exists, but only a client with a login can read it.
    Private,
    /// The registry refuses a client without a login. The image is private or does not exist.
    Denied,
    /// The registry states that the tag, digest or repository does not exist.
    Missing,
}

/// An operating system and an architecture, in the spelling of Go.
#[derive(Clone, Debug, Default, PartialEq, Eq, Deserialize)]
#[serde(default)]
pub struct ImagePlatform {
    pub os: String,
    pub architecture: String,
}

impl ImagePlatform {
    /// Returns whether this is a real platform. Attestations have `unknown/unknown`.
    pub fn is_real(&self) -> bool {
        [&self.os, &self.architecture].iter().all(|it| !matches!(it.as_str(), "" | "unknown"))
    }
}

impl fmt::Display for ImagePlatform {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}/{}", self.os, self.architecture)
    }
}

/// The settings of an image that affect its tasks. It is read from the JSON of an image config.
#[derive(Clone, Debug, Default, PartialEq, Eq, Deserialize)]
#[serde(default, rename_all = "PascalCase")]
pub struct ImageConfig {
    /// `HEALTHCHECK`.
    pub healthcheck: Option<HealthCheck>,
    /// `USER`, or an empty string.
    #[serde(deserialize_with = "or_default")]
    pub user: String,
    /// The paths of `VOLUME`.
    #[serde(deserialize_with = "keys")]
    pub volumes: Vec<String>,
    /// The ports of `EXPOSE`, such as `80/tcp`.
    #[serde(deserialize_with = "keys")]
    pub exposed_ports: Vec<String>,
    /// The base image, if the settings come from a Dockerfile. It can add further settings.
    #[serde(skip)]
    pub base: Option<String>,
    /// The programs that the base image lacks, and that the Dockerfile does not add.
    #[serde(skip)]
    pub absent_programs: Vec<&'static str>,
    /// The variables of a Dockerfile's `ENV`. `None` is an unknown value.
    #[serde(skip)]
    pub environment: BTreeMap<String, Option<String>>,
    /// The items of a Dockerfile's `ENTRYPOINT`. The shell form starts with `/bin/sh -c`.
    #[serde(skip)]
    pub entrypoint: Vec<String>,
    /// The items of a Dockerfile's `CMD`, in the same form.
    #[serde(skip)]
    pub command: Vec<String>,
    /// Whether a Dockerfile sets `CMD` or `ENTRYPOINT` in a later stage than its `HEALTHCHECK`.
    #[serde(skip)]
    pub starts_in_later_stage: bool,
    /// The working directory of a Dockerfile, and the files that it copies.
    #[serde(skip)]
    pub layout: ImageLayout,
    /// The texts of the scripts that `ENTRYPOINT` and `CMD` start, by their paths in the image, if the build context
    /// has them.
    #[serde(skip)]
    pub start_scripts: BTreeMap<String, String>,
    /// Whether a Dockerfile copies the standalone server of Next.js into the image.
    #[serde(skip)]
    pub has_next_server: bool,
}

impl ImageConfig {
    /// Returns whether the image has no settings other than these.
    pub fn is_complete(&self) -> bool {
        self.base.is_none()
    }

    /// Returns the absolute paths at which a container may find a program or a script. A bare name is looked up in the
    /// usual `PATH`, and then in the working directory, where `sh NAME` finds it.
    pub fn program_paths(&self, program: &str) -> Vec<String> {
        let in_path = ["/usr/local/bin", "/usr/bin", "/bin"].map(Some);
        let in_path = in_path.into_iter().filter(|_| !program.contains('/'));
        let directories = in_path.chain([self.layout.working_dir.as_deref()]);
        directories.filter_map(|it| absolute(program, it)).collect()
    }

    /// Returns the exposed TCP ports.
    pub fn tcp_ports(&self) -> impl Iterator<Item = u32> {
        self.exposed_ports.iter().filter_map(|it| it.trim_end_matches("/tcp").parse().ok())
    }
}

/// A health check. Times are in nanoseconds, and 0 means that the time is not set.
#[derive(Clone, Debug, Default, PartialEq, Eq, Deserialize)]
#[serde(default, rename_all = "PascalCase")]
pub struct HealthCheck {
    /// `CMD` or `CMD-SHELL` and the command, or `NONE`.
    #[serde(deserialize_with = "or_default")]
    pub test: Vec<String>,
    pub interval: i64,
    pub start_period: i64,
    pub start_interval: i64,
}

impl HealthCheck {
    /// Returns whether the check has a command to run.
    pub fn runs(&self) -> bool {
        self.test.first().is_some_and(|it| it != "NONE")
    }

    /// Fills each field that is not set from the check of the image, as the Engine does.
    pub fn or(self, image: &Self) -> Self {
        let time = |own: i64, inherited: i64| if own == 0 { inherited } else { own };
        Self {
            test: if self.test.is_empty() { image.test.clone() } else { self.test },
            interval: time(self.interval, image.interval),
            start_period: time(self.start_period, image.start_period),
            start_interval: time(self.start_interval, image.start_interval),
        }
    }
}

/// Reads `null`, which Go writes for an empty list, as the default.
fn or_default<'de, D: Deserializer<'de>, T: Default + Deserialize<'de>>(
    deserializer: D,
) -> Result<T, D::Error> {
    Option::deserialize(deserializer).map(Option::unwrap_or_default)
}

/// Reads the keys of an object, which is how Go writes a set.
fn keys<'de, D: Deserializer<'de>>(deserializer: D) -> Result<Vec<String>, D::Error> {
    let set: serde_json::Map<String, Value> = or_default(deserializer)?;
    Ok(set.keys().cloned().collect())
}
