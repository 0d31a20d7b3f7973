//! Follows an index to a manifest, and a manifest to the config of the image.

use serde::Deserialize;
use serde::de::DeserializeOwned;
use swarm_plan_core::image::facts::{ImageConfig, ImageFacts, ImagePlatform};

use crate::remote::registry::RegistryError;
use crate::remote::registry::repository::{ImageRepository, RegistryContent};

/// The media types of all manifests. A registry answers 404 for a type that is not accepted.
pub(super) const ACCEPT: &str = "application/vnd.oci.image.index.v1+json, \
    application/vnd.oci.image.manifest.v1+json, \
    application/vnd.docker.distribution.manifest.list.v2+json, \
    application/vnd.docker.distribution.manifest.v2+json";

const DOCKER_MANIFEST: &str = "application/vnd.docker.distribution.manifest.v2+json";

/// An index or a manifest.
#[derive(Default, Deserialize)]
#[serde(default, rename_all = "camelCase")]
struct Manifest {
    media_type: String,
    manifests: Option<Vec<Descriptor>>,
    config: Option<Descriptor>,
}

#[derive(Default, Deserialize)]
#[serde(default)]
struct Descriptor {
    digest: String,
    platform: Option<ImagePlatform>,
}

#[derive(Default, Deserialize)]
#[serde(default)]
struct ConfigFile {
    os: String,
    architecture: String,
    config: Option<ImageConfig>,
}

/// Adds the platforms and the config to `facts`. After a failure, `facts` has what was read so far.
///
/// For several platforms, the config is that of `linux/amd64`, or else of the first platform.
pub(super) fn read(
    repository: &mut ImageRepository,
    digest: &str,
    facts: &mut ImageFacts,
) -> Result<(), RegistryError> {
    let mut manifest: Manifest = parse(&repository.content(RegistryContent::Manifest, digest)?)?;
    // An index lists one manifest for each platform. A single manifest names its platform only in its config.
    let entries = manifest.manifests.take();
    if let Some(entries) = &entries {
        facts.platforms = real_platforms(entries.iter().filter_map(|it| it.platform.clone()));
        let is_linux_amd64 = |it: &&ImagePlatform| it.os == "linux" && it.architecture == "amd64";
        let platform = facts.platforms.iter().find(is_linux_amd64).or(facts.platforms.first());
        let entry = entries.iter().find(|it| it.platform.as_ref() == platform);
        let digest = &entry.ok_or(RegistryError::Invalid)?.digest;
        manifest = parse(&repository.content(RegistryContent::Manifest, digest)?)?;
    }

    let config = manifest.config.ok_or(RegistryError::Invalid)?;
    let ConfigFile { os, architecture, config } =
        parse(&repository.content(RegistryContent::Blob, &config.digest)?)?;

    if entries.is_none() {
        facts.platforms = real_platforms([ImagePlatform { os, architecture }]);
        // Swarm learns the platform of a single manifest only in Docker's format, and not in that of OCI.
        facts.hides_platforms = manifest.media_type != DOCKER_MANIFEST;
    }
    facts.config = Some(config.unwrap_or_default());
    Ok(())
}

/// Returns the distinct platforms, without those of attestations.
pub(crate) fn real_platforms(all: impl IntoIterator<Item = ImagePlatform>) -> Vec<ImagePlatform> {
    let mut seen = std::collections::BTreeSet::new();
    all.into_iter().filter(|it| it.is_real() && seen.insert(it.to_string())).collect()
}

fn parse<T: DeserializeOwned>(json: &[u8]) -> Result<T, RegistryError> {
    serde_json::from_slice(json).map_err(|_| RegistryError::Invalid)
}
