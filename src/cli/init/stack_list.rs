//! The list of stacks with which `init` starts the settings. It is a comment, because only the owner can confirm it.

use std::collections::BTreeSet;
use std::path::Path;

use crate::cli::project::indexes_below;
use crate::deploy::StackDeploy;
use crate::deployers::{Method, ResolveImage, Tool};
use crate::output::escaped;
use crate::repository::discovery::{Deployment, Origin, Project, looks_like_mark, name_of};

const HEAD: &str =
    "# To say which stacks you deploy, correct this list and remove the first `# ` of its lines.\n";

const EXAMPLE: &str = r#"{ name = "shop", files = ["stack.yml", "stack.prod.yml"] },"#;

/// Returns the commented settings for the stacks below an absolute directory, with one line for each.
pub(super) fn write(project: &Project, folder: &Path) -> String {
    let list = List { project, folder };
    let mut entries = Vec::new();
    let mut placeholders = BTreeSet::new();
    for index in indexes_below(project, folder) {
        let stack = &project.stacks[index];
        let deploy = StackDeploy::found(project, stack, None);
        entries.push(list.entry(stack, &deploy));
        // Other marks are real values that a script replaces, and can be secrets.
        placeholders.extend(deploy.unknown.marks.into_iter().filter(|it| looks_like_mark(it)));
    }

    for file in project.skipped().filter(|it| it.may_be_deployed) {
        if project.path(&file.path).starts_with(folder) {
            let stack = Deployment { files: vec![file.path], ..Deployment::default() };
            entries.push(format!("# {{ {} }},  # skipped", list.name_and_files(&stack)));
        }
    }
    if entries.is_empty() {
        entries.push(EXAMPLE.to_owned());
    }

    let mut lines = vec!["discover = false".to_owned()];
    if !placeholders.is_empty() {
        lines.push(format!("placeholders = {}", array(&placeholders)));
    }
    lines.push("stacks = [".to_owned());
    lines.extend(entries.iter().map(|it| format!("  {it}")));
    lines.push("]".to_owned());
    format!("{HEAD}# {}\n", lines.join("\n# "))
}

/// Writes entries for the settings in `folder`.
struct List<'a> {
    project: &'a Project,
    folder: &'a Path,
}

impl List<'_> {
    fn entry(&self, stack: &Deployment, deploy: &StackDeploy) -> String {
        let mut keys = vec![self.name_and_files(stack)];
        if !stack.env_files.is_empty() {
            keys.push(format!("env-files = {}", self.paths(&stack.env_files)));
        }
        keys.extend(flags(&deploy.method));
        keys.extend(rewriter(deploy).map(|it| format!("rewritten-by = {}", string(it))));

        let source = match &stack.from {
            Origin::Look => "guessed".to_owned(),
            Origin::Deployed { path, line } | Origin::Settings { path, line } => {
                let guess = if deploy.unknown.name { "; the name is a guess" } else { "" };
                format!("{}:{line}{guess}", escaped(path))
            }
        };
        format!("{{ {} }},  # {source}", keys.join(", "))
    }

    fn name_and_files(&self, stack: &Deployment) -> String {
        let name = name_of(&self.project.root, stack).unwrap_or_default();
        format!("name = {}, files = {}", string(&name), self.paths(&stack.files))
    }

    fn paths(&self, files: &[String]) -> String {
        array(&files.iter().map(|it| self.path(it)).collect::<Vec<_>>())
    }

    /// Converts a path from the root to one from the directory of the settings.
    fn path(&self, file: &str) -> String {
        let absolute = self.project.path(file);
        for (levels, ancestor) in self.folder.ancestors().enumerate() {
            if let Ok(rest) = absolute.strip_prefix(ancestor) {
                let rest = rest.to_string_lossy().replace(std::path::MAIN_SEPARATOR, "/");
                return "../".repeat(levels) + &rest;
            }
        }
        file.to_owned()
    }
}

/// Returns the program that might change the files of a deploy.
fn rewriter(deploy: &StackDeploy) -> Option<&str> {
    let step = deploy.rendering.rewritten_by.as_ref().or(deploy.unknown.steps.first());
    match step {
        Some(step) => Some(step),
        None if deploy.unknown.doubt.is_some() => deploy.script(),
        None => None,
    }
}

/// Returns the keys in which a deploy differs from a plain `docker stack deploy`.
fn flags(method: &Method) -> Vec<String> {
    let mut keys = Vec::new();
    let is_plain = method.tool() == Tool::Docker;
    if !is_plain {
        keys.push(format!("deployed-with = {}", string(method.tool().name())));
    }

    let flags = method.flags;
    for (key, value) in [("prune", flags.prune), ("with-registry-auth", flags.with_registry_auth)] {
        // Other tools have other defaults.
        if let Some(value) = value.filter(|is_on| *is_on || !is_plain) {
            keys.push(format!("{key} = {value}"));
        }
    }

    match flags.resolve_image {
        Some(ResolveImage::Changed) => keys.push(r#"resolve-image = "changed""#.to_owned()),
        Some(ResolveImage::Never) => keys.push(r#"resolve-image = "never""#.to_owned()),
        Some(ResolveImage::Always) | None => {}
    }
    keys
}

/// Returns a TOML string. JSON has the same escapes.
fn string(text: &str) -> String {
    serde_json::Value::from(text).to_string()
}

/// Returns a TOML array of strings, on one line.
pub(super) fn array<'a>(items: impl IntoIterator<Item = &'a String>) -> String {
    let items: Vec<_> = items.into_iter().map(|it| string(it)).collect();
    format!("[{}]", items.join(", "))
}
