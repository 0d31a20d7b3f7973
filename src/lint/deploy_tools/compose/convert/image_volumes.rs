//! Finds the data that an image keeps in a volume of its own, which the stack does not take over.

use std::path::Path;

use swarm_plan_core::image::facts::ImageConfig;
use swarm_plan_core::image::{self, dockerfile};
use swarm_plan_core::plan::is_transient;
use swarm_plan_core::source::decode_lossy;
use swarm_plan_core::swarm::lifetime::Lifetime;
use swarm_plan_core::swarm::spec::ServiceSpec;
use swarm_plan_core::yaml::Node;

use crate::deploy_tools::compose::convert::converter::{ComposeConverter, ConversionTopic};
use crate::deploy_tools::compose::convert::{ConversionNoteKind, nodes};
use crate::deploy_tools::tree;

const IMAGE_VOLUME: ConversionTopic = (
    "the image keeps data outside any named volume, so each task starts without it",
    "mount a named volume there; if the data matters, copy it to that volume before `docker compose down`",
);

/// The size in bytes of the largest Dockerfile that is read.
const MAX_DOCKERFILE: u64 = 1024 * 1024;

impl ComposeConverter<'_, '_> {
    /// Returns the settings from the Dockerfile of a service, if it has one that can be read.
    pub(super) fn dockerfile(&self, service: &Node) -> Option<ImageConfig> {
        let build = service.get("build")?;
        let setting = |key| Some(self.value(build.get(key))).filter(|it| !it.is_empty());
        let text = setting("dockerfile_inline").or_else(|| {
            // `build` can be just the path of the context, as in `build: ./api`.
            let context = self.resolve(&self.value(build.get("context").or(Some(build))));
            let path = context.join(setting("dockerfile").as_deref().unwrap_or("Dockerfile"));
            self.request.disk.size(&path).ok().filter(|it| *it <= MAX_DOCKERFILE)?;
            Some(decode_lossy(&self.request.disk.read(&path).ok()?))
        })?;
        dockerfile::read(
            &text,
            setting("target").as_deref(),
            &dockerfile::DockerfileVariables::new(),
        )
    }

    /// Adds a note for each directory in which a service's image keeps lasting data, but where the service mounts
    /// nothing. Each new task would start without that data.
    ///
    /// `built` has the `FROM` and the `VOLUME` paths of the service's Dockerfile. Other paths come from our table of
    /// well-known images.
    pub(super) fn image_volumes(&mut self, service: &Node, built: Option<ImageConfig>) {
        let Some(image) = service.get("image") else { return };
        let mounts = tree::items(service.get("volumes")).iter();
        let targets: Vec<String> = mounts.map(|it| self.mount_target(it)).collect();

        let (base, declared) = built.map_or_default(|it| (it.base, it.volumes));
        let name = base.unwrap_or_else(|| self.value(Some(image)));
        let mut paths: Vec<_> = declared
            .iter()
            .map(|it| (it.trim_end_matches('/'), ConversionNoteKind::Decision))
            .collect();
        paths.extend(self.known_data(&name, service, &targets));
        // If the Dockerfile and the table name the same path, the Dockerfile's note stays, because the sort is stable.
        paths.sort_by_key(|(path, _)| *path);
        paths.dedup_by_key(|(path, _)| *path);

        for (path, kind) in paths {
            // A new task doesn't need the content of a transient directory such as `/var/cache`.
            if !is_mounted(path, &targets) && !is_transient(path) {
                self.note(kind, "image", image.span(), path, IMAGE_VOLUME);
            }
        }
    }

    /// Returns the directory in which a well-known image keeps its data, so that the user can be told if no volume is
    /// mounted there. Returns `None` if the service does not run the image's server, or a setting moves the data into a
    /// mount.
    ///
    /// `name` is the image, and `targets` are the paths that the service mounts. The note asks for a decision if the
    /// data is meant to last, as for a database or for Redis with `--appendonly yes`, and is otherwise a remark.
    fn known_data(
        &self,
        name: &str,
        service: &Node,
        targets: &[String],
    ) -> Option<(&'static str, ConversionNoteKind)> {
        let known = image::recognize_image(name)?;
        let paths_of_all_versions = || known.product.data.iter().map(|(_, path)| *path);
        // The directory can depend on the version. If the tag does not tell, take one that the service mounts, or else
        // that of the newest version.
        let mounted = paths_of_all_versions().find(|it| is_mounted(it, targets));
        let path = known.data().or(mounted).or(paths_of_all_versions().next_back())?;

        // Look for another directory in a mount, as in `PGDATA=/data/pg`. Paths below `/etc` or with an extension
        // are taken for configuration.
        let settings =
            [self.words(service, "command"), self.words(service, "environment")].concat();
        let values = settings.iter().filter_map(|it| it.rsplit('=').next()).map(Path::new);
        let mut directories = values.filter(|value| {
            !value.starts_with(path) && !value.starts_with("/etc") && value.extension().is_none()
        });
        let is_moved = directories.any(|it| targets.iter().any(|target| it.starts_with(target)));
        if is_moved || !self.is_server(name, service) {
            return None;
        }

        let is_meant_to_last =
            known.is_keeper() || settings.windows(2).any(|it| it == ["--appendonly", "yes"]);
        Some((
            path,
            if is_meant_to_last {
                ConversionNoteKind::Decision
            } else {
                ConversionNoteKind::Remark
            },
        ))
    }

    /// Whether a service runs the server of its image. That of a database also has its clients.
    fn is_server(&self, image: &str, service: &Node) -> bool {
        let mut spec = ServiceSpec::default();
        let container = &mut spec.task_template.container_spec;
        image.clone_into(&mut container.image);
        container.command = self.words(service, "entrypoint");
        container.args = self.words(service, "command");

        let has = |key| service.get(key).is_some_and(|it| !nodes::is_blank(it));
        Lifetime::of_spec(&spec, []) == Lifetime::Server || has("healthcheck") || has("ports")
    }

    /// Returns the present words of the string, the items or the values under a key.
    fn words(&self, service: &Node, key: &str) -> Vec<String> {
        let values = service.get(key).map_or_default(tree::entries).iter().map(|it| &it.node);
        let all = tree::items(service.get(key)).iter().chain(values);
        let line = all.map(|it| self.value(Some(it))).collect::<Vec<_>>().join(" ");
        line.split_whitespace().map(str::to_owned).collect()
    }
}

/// Whether a mount is at the path or below it. One at a parent directory does not contain the image's volume.
fn is_mounted(path: &str, targets: &[String]) -> bool {
    targets.iter().any(|it| Path::new(it).starts_with(path))
}
