//! The one lookup for facts about the image of a service: the registry first, then the Dockerfile.

use std::collections::{BTreeMap, BTreeSet};
use std::path::Path;
use std::sync::Arc;

use crate::image::build::{Builds, Recipe};
use crate::image::dockerfile;
use crate::image::facts::{DeployImages, HealthCheck, ImageConfig, ImageFacts};
use crate::shell::CommandLine;
use crate::source::{self, Files, Named, Spanned, decode_lossy};
use crate::stack::model::{Build, Service, Text, is_true};
use crate::stack::{Input, Stack, placeholder};

/// The maximum size of a Dockerfile or a start script that is read, in bytes.
const MAX_DOCKERFILE: u64 = 256 * 1024;

/// Everything that is known about the images of a stack.
#[derive(Clone, Debug, Default)]
pub struct StackImages {
    pub deploy: Arc<DeployImages>,
    /// The settings from the Dockerfile of each service whose image is built, by the name of the service.
    dockerfiles: BTreeMap<String, ImageConfig>,
    /// The images of the services with `build`.
    built: BTreeSet<String>,
}

impl StackImages {
    /// Takes the results of lookups from the environment, and reads the Dockerfiles.
    pub(super) fn new(stack: &Stack, input: &Input) -> Self {
        let dockerfiles = stack.services.iter().filter_map(|service| {
            Some((service.name.value.clone(), read_dockerfile(service.build.as_ref()?, input)?))
        });
        let built = stack.services.iter().filter(|it| it.build.is_some());
        Self {
            deploy: input.environment.images().clone(),
            dockerfiles: dockerfiles.collect(),
            built: built.filter_map(|it| Some(it.image.as_ref()?.value.clone())).collect(),
        }
    }

    /// Reads the Dockerfiles of the services whose images a script builds.
    pub fn read_builds(&mut self, services: &[Named<Service>], builds: &Builds, disk: &dyn Files) {
        let mut read_by_image = BTreeMap::new();
        for service in services.iter().filter(|it| it.build.is_none() && !builds.all.is_empty()) {
            let Some(image) = &service.image else { continue };
            let config = read_by_image.entry(&image.value).or_insert_with(|| {
                let image = placeholder::replace(image, "*");
                let recipe = builds.recipe(&image)?;
                let build =
                    builds.with_tag_of(&image).find(|it| it.recipe.as_ref() == Some(recipe));
                read(recipe, build.and_then(|it| it.context.as_deref()), disk)
            });
            self.dockerfiles.extend(config.clone().map(|it| (service.name.value.clone(), it)));
        }
    }

    /// Returns the settings from the Dockerfile of a service.
    pub fn dockerfile(&self, service: &Named<Service>) -> Option<&ImageConfig> {
        self.dockerfiles.get(&service.name.value)
    }

    /// Returns whether this or another service of the stack builds the image of a service.
    pub fn is_built(&self, service: &Service) -> bool {
        service.image.as_ref().is_some_and(|it| self.built.contains(&it.value))
    }

    /// Returns the result of looking up the image of a service.
    pub fn facts(&self, service: &Service) -> Option<&ImageFacts> {
        self.deploy.images.get(known(service.image.as_ref()?)?)
    }

    /// Returns the config of the image from the registry, or else from the Dockerfile.
    pub fn config(&self, service: &Named<Service>) -> Option<&ImageConfig> {
        let from_registry = self.facts(service).and_then(|it| it.config.as_ref());
        from_registry.or_else(|| self.dockerfile(service))
    }

    /// Whether the image of a service, in which no health check was found, is known to inherit none either.
    pub fn inherits_no_health_check(&self, service: &Named<Service>) -> bool {
        // Docker's official images have no health check, so a Dockerfile based on one inherits none.
        let is_official =
            |base: &str| crate::image::is_official(crate::image::image_repository_name(base));
        self.config(service).is_some_and(|config| {
            config.healthcheck.is_some() || config.base.as_deref().is_none_or(is_official)
        })
    }

    /// Returns the check that the Engine runs: that of the stack file, completed by that of the
    /// image. Returns `None` if no check with a command is known.
    pub fn health_check(&self, service: &Named<Service>) -> Option<HealthCheck> {
        let time =
            |field: &Option<Spanned<i64>>| field.as_ref().map_or(0, |duration| duration.value);
        let own = match &service.healthcheck {
            Some(check) if is_true(&check.disable) => return None,
            Some(check) => HealthCheck {
                test: check.test.iter().map(|it| it.value.clone()).collect(),
                interval: time(&check.interval),
                start_period: time(&check.start_period),
                start_interval: time(&check.start_interval),
            },
            None => HealthCheck::default(),
        };

        let check = match self.config(service).and_then(|it| it.healthcheck.as_ref()) {
            Some(inherited) => own.or(inherited),
            None => own,
        };
        check.runs().then_some(check)
    }
}

/// Returns a value unless it depends on a variable whose value is unknown.
fn known(text: &Text) -> Option<&str> {
    (!text.place.is_unset()).then_some(text.value.as_str())
}

/// Reads the Dockerfile that a service's `build` names, to learn the settings of its image, such as a `HEALTHCHECK`.
///
/// Returns `None` if the context, the file name or the target depends on an unset variable, or if the Dockerfile can't
/// be used, as when it is remote, missing or too large, or lacks the target stage.
fn read_dockerfile(build: &Build, input: &Input) -> Option<ImageConfig> {
    let context = build.context.as_ref().map_or(Some("."), known)?;
    let name = build.dockerfile.as_ref().map_or(Some("Dockerfile"), known)?;
    let target = match &build.target {
        Some(target) => Some(known(target)?.to_owned()),
        None => None,
    };

    let context = input.working_dir.join(context);
    let dockerfile = source::normalize_path(&context.join(name));
    let arguments = build.args.iter().map(|argument| {
        let value = argument.value.as_ref().and_then(known).map(str::to_owned);
        (argument.name.value.clone(), value)
    });
    read(&Recipe { dockerfile, target, arguments: arguments.collect() }, Some(&context), input.disk)
}

/// Reads a Dockerfile, and the scripts in its build `context` with which its containers start.
fn read(recipe: &Recipe, context: Option<&Path>, disk: &dyn Files) -> Option<ImageConfig> {
    let text = read_text(&recipe.dockerfile, disk)?;
    let mut config = dockerfile::read(&text, recipe.target.as_deref(), &recipe.arguments)?;
    if let Some(context) = context {
        config.start_scripts = start_scripts(&config, context, disk);
    }
    Some(config)
}

/// Returns the text of the scripts that an image's `ENTRYPOINT` and `CMD` run, by their paths in the image. Finds only
/// those that the Dockerfile copies from the build `context`, as with `COPY start.sh /`.
fn start_scripts(
    config: &ImageConfig,
    context: &Path,
    disk: &dyn Files,
) -> BTreeMap<String, String> {
    let lines = [&config.entrypoint, &config.command]
        .map(|items| CommandLine::of(&items.iter().map(String::as_str).collect::<Vec<_>>()));
    let programs = lines.iter().flat_map(|it| &it.commands).filter_map(|it| it.words.first());

    let script_at = |path: String| {
        let origins = config.layout.origins_in_context(&path);
        let mut files = origins.iter().map(|it| context.join(it.trim_start_matches('/')));
        let text = files.find_map(|it| read_text(&source::normalize_path(&it), disk))?;
        // A file with a NUL byte is a binary, not a script.
        (!text.contains('\0')).then_some((path, text))
    };
    programs.flat_map(|it| config.program_paths(&it.text)).filter_map(script_at).collect()
}

fn read_text(path: &Path, disk: &dyn Files) -> Option<String> {
    disk.size(path).ok().filter(|it| *it <= MAX_DOCKERFILE)?;
    Some(decode_lossy(&disk.read(path).ok()?))
}
