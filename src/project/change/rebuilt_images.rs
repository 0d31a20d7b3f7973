//! Finds the services whose image a change edits the source of, although their specs stay the same.

use std::collections::BTreeSet;
use std::path::{Path, PathBuf};

use swarm_plan_core::image;
use swarm_plan_core::source::normalize_path;
use swarm_plan_core::stack::{Service, Stack, placeholder};
use swarm_plan_lint::behavior::services::known_replica_count;
use swarm_plan_lint::deploy_tools::ResolveImage;

use crate::change::StackImpact;
use crate::deploy::{DeployInputs, Workspace, full_path};
use crate::repository::disk::discover;

impl StackImpact {
    /// Returns the keys of the services that restart if the repository builds their images again after this change.
    ///
    /// With `image: shop/api:latest`, an edit of `api/main.py` leaves the stack file alone. But the script pushes a new
    /// image under that tag, and the deploy resolves the tag to the new digest.
    pub fn services_with_rebuilt_image(
        &self,
        inputs: &DeployInputs,
        workspace: &Workspace,
    ) -> Vec<String> {
        // With `--resolve-image changed` or `never`, Docker doesn't look up the new digest of an unchanged tag.
        let keeps_digests = matches!(
            inputs.deploy.flags().resolve_image,
            Some(ResolveImage::Changed | ResolveImage::Never)
        );
        let builds = &inputs.deploy.source.method.builds;
        if keeps_digests || builds.pushed.is_empty() {
            return Vec::new();
        }
        let is_replaced = |image: &str| has_moving_tag(image) && builds.pushes(image);
        self.services_with_edited_source(inputs, workspace, &is_replaced)
    }

    /// Returns the keys of the services whose image may be built from a file that this change edits, unless they have
    /// zero replicas. Only the images that `is_wanted` accepts count. It gets an unknown part as `*`, as in
    /// `shop/api:*` for `shop/api:${TAG}`.
    pub fn services_with_edited_source(
        &self,
        inputs: &DeployInputs,
        workspace: &Workspace,
        is_wanted: &dyn Fn(&str) -> bool,
    ) -> Vec<String> {
        let Some(changed) = &self.context.changed_files else { return Vec::new() };
        let (_, stack) = workspace.parse_cache.load(inputs);
        let deploy_files = files_of_deploy(inputs, &stack);
        let has_edit_below = |source: &PathBuf| {
            // The set is sorted, so the files at or below `source` are adjacent.
            let from_source = changed.range(source.clone()..);
            let mut edited =
                from_source.map_while(|file| Some((file, file.strip_prefix(source).ok()?)));
            // The build context `.` can also contain the stack files, the deploy script and the README.
            edited.any(|(file, relative)| !deploy_files.contains(file) && may_be_source(relative))
        };
        let has_edited_source = |service: &Service| {
            source_paths(service, &stack, inputs, is_wanted).iter().any(has_edit_below)
        };
        let running = stack.services.iter().filter(|it| known_replica_count(it) != Some(0));
        running.filter(|it| has_edited_source(it)).map(|it| it.name.value.clone()).collect()
    }
}

/// Returns the build contexts and Dockerfiles of a service's image, if that `is_wanted`.
/// They come from the build commands of its scripts, and from `build:` in the stack file.
fn source_paths(
    service: &Service,
    stack: &Stack,
    inputs: &DeployInputs,
    is_wanted: &dyn Fn(&str) -> bool,
) -> Vec<PathBuf> {
    let Some(written) = &service.image else { return Vec::new() };
    let image = placeholder::replace(&written.value, "*");
    let builds = &inputs.deploy.source.method.builds;
    if !is_wanted(&image) {
        return Vec::new();
    }

    let mut paths = Vec::new();
    for build in builds.with_tag_of(&image) {
        paths.extend(build.context.clone());
        paths.extend(build.recipe.as_ref().map(|it| it.dockerfile.clone()));
    }
    // One service can build the image that others use too.
    let builders = stack
        .services
        .iter()
        .filter(|it| it.image.as_ref().is_some_and(|other| other.value == written.value));
    for build in builders.filter_map(|it| it.build.as_ref()) {
        let context = build.context.as_ref().map_or(".", |it| it.value.as_str());
        paths.push(normalize_path(&inputs.working_dir.join(&stack.working_dir).join(context)));
    }
    paths
}

/// Whether each build gives its image the same tag, such as `latest` or `main`. A tag with a digit is taken for a
/// version, and one from a variable has a caveat of its own.
fn has_moving_tag(image: &str) -> bool {
    let is_fixed_or_unknown = |it: char| it.is_ascii_digit() || it == '*';
    !image.contains('@')
        && !image.ends_with('*')
        && image::tag(image).is_none_or(|tag| !tag.contains(is_fixed_or_unknown))
}

/// Returns the absolute paths of the files that the deploy reads. With the context `.`, they are in it too.
fn files_of_deploy(inputs: &DeployInputs, stack: &Stack) -> BTreeSet<PathBuf> {
    let deploy = &inputs.deploy;
    let named = deploy.source.files.iter().chain(deploy.all_env_files()).cloned();
    let script = deploy.script().map(|it| deploy.source.root.join(it));
    let own = named.chain(deploy.configuration_files()).chain(script).map(|it| full_path(&it));
    own.chain(inputs.object_files(stack)).chain(inputs.service_env_files(stack)).collect()
}

/// Whether a path from the build context is neither documentation, a stack file, nor a setting of Git or CI.
fn may_be_source(path: &Path) -> bool {
    let Some(name) = path.file_name() else { return true };
    let top = path.iter().next().unwrap_or_default().to_string_lossy();
    let is_document = top == "docs"
        || name == "LICENSE"
        || path.extension().is_some_and(|it| it == "md" || it == "rst" || it == "adoc");
    !is_document && !top.starts_with(".git") && discover::kind_of(name).is_none()
}
