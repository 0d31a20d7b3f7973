//! Completes images with those used in the repository, and with well-known images and their
//! versions.

use rustc_hash::FxHashSet;
use std::collections::{BTreeMap, BTreeSet};
use std::path::Path;
use swarm_plan_core::image;

use gen_lsp_types::CompletionItemKind;
use swarm_plan_project::repository::disk::clock;

use crate::lsp::complete::CompletionInputs;
use crate::lsp::complete::item::CompletionCandidate;
use crate::lsp::complete::other_stacks::MAX_STACK_FILES;
use crate::lsp::files::EditorFiles;
use crate::lsp::server::Server;

/// Offers values for `image`: first those of the repository, then well-known ones.
pub(super) fn of(context: &CompletionInputs) -> Vec<CompletionCandidate> {
    if !context.is_at("services.*.image") {
        return Vec::new();
    }
    let mut texts: Vec<(String, &str)> =
        context.images.iter().map(|it| (it.clone(), "used in this repository")).collect();

    // If a tag has been started, the name is complete and only its versions are offered.
    let typed_repository =
        image::tag(context.typed()).map(|_| image::image_repository_name(context.typed()));
    let today = Some(clock::today());
    let offered =
        if let Some(name) = typed_repository { vec![name] } else { ranked_names(context) };
    for name in offered {
        let versions = image::versions(name, today);
        // While the user still chooses a name, one version of each image keeps the list short.
        let count = if typed_repository.is_some() { versions.len() } else { 1 };
        texts.extend(versions.iter().take(count).map(|it| (format!("{name}:{it}"), "image")));
        // Without a known version, offer the bare name, unless the user has already typed it.
        if versions.is_empty() && typed_repository.is_none() {
            texts.push((name.to_owned(), "image"));
        }
    }

    let mut seen = FxHashSet::default();
    texts.retain(|(text, _)| seen.insert(text.clone()));
    let item = |(text, description): (String, &str)| {
        CompletionCandidate::word(&text).of_kind(CompletionItemKind::Module).detail(description)
    };
    texts.into_iter().map(item).collect()
}

/// Returns the well-known images: first those named like the service, then the official ones.
fn ranked_names(context: &CompletionInputs) -> Vec<&'static str> {
    let service = context.place.path.get(1).map(String::as_str);
    let mut names = image::names();
    names.sort_by_key(|it| (it.rsplit('/').next() != service, it.contains('/')));
    names
}

impl Server {
    /// Returns the images used by the stacks in the same project, most frequent first.
    pub(super) fn images(&self, path: &Path, files: &EditorFiles) -> Vec<String> {
        let project = self.projects.project_at(&self.projects.folder_of(path), files);
        let paths: BTreeSet<&String> = project.stacks.iter().flat_map(|it| &it.files).collect();

        let mut counts: BTreeMap<String, usize> = BTreeMap::new();
        for file in paths.into_iter().take(MAX_STACK_FILES) {
            let text = files.text(&project.path(file));
            for line in text.iter().flat_map(|it| it.lines()) {
                let Some(value) = line.trim_start().strip_prefix("image:") else { continue };
                let value = value.split(" #").next().unwrap_or_default();
                let value = value.trim().trim_matches(['"', '\'']);
                // Count only literal names with a tag, and no variables, templates, aliases or anchors.
                let is_literal = !value.is_empty() && !value.contains(['$', '{', '*', '&', ' ']);
                if is_literal && image::tag(value).is_some_and(|it| !it.is_empty()) {
                    *counts.entry(value.to_owned()).or_default() += 1;
                }
            }
        }

        let mut found: Vec<_> = counts.into_iter().collect();
        // The sort is stable, so equal counts stay in the order of their names.
        found.sort_by_key(|(_, count)| std::cmp::Reverse(*count));
        found.into_iter().map(|(image, _)| image).collect()
    }
}
