//! The list of stacks with which `init` starts the settings. It is a comment, because only the owner can confirm it.

use std::collections::BTreeSet;
use std::path::Path;

use swarm_plan_lint::deploy_tools::{DeployMethod, ResolveImage, Tool};
use swarm_plan_project::deploy::StackDeploy;
use swarm_plan_project::repository::discovery::{
    Origin, Project, StackDefinition, looks_like_mark, name_of,
};

use crate::cli::init::trial::StackPaths;
use crate::cli::project::indexes_below;
use crate::cli::settings_edit::comments::{DISCOVERY_STAYS_ON, HOW_TO_CONFIRM};
use crate::output::escape_control_chars;

const EXAMPLE: [&str; 2] = [r#"name = "shop""#, r#"files = ["stack.yml", "stack.prod.yml"]"#];

/// The stacks for the settings in the absolute `folder`.
pub(super) struct StackList<'a> {
    pub project: &'a Project,
    pub folder: &'a Path,
    /// Whether the list has `discover = false`.
    pub is_complete: bool,
    /// The stacks whose entries remain comments when the list is uncommented.
    pub disabled: BTreeSet<StackPaths>,
}

impl StackList<'_> {
    /// Returns the list as a comment, with instructions. `first_lines` are commented-out settings that the list needs.
    pub(super) fn comment(&self, first_lines: &str) -> String {
        let note = if self.is_complete { "" } else { DISCOVERY_STAYS_ON };
        format!("{note}{HOW_TO_CONFIRM}{first_lines}{}\n", commented_out(&self.settings()))
    }

    /// Returns the list of stacks that `init` proposes as TOML, with a `[[stacks]]` table for each. Entries that might
    /// change the result of `check`, and files that discovery skipped, are commented out.
    pub(super) fn settings(&self) -> String {
        let mut entries = Vec::new();
        let mut placeholders = BTreeSet::new();
        for index in indexes_below(self.project, self.folder) {
            let stack = &self.project.stacks[index];
            let deploy = StackDeploy::found(self.project, stack, None);
            // This stack is written inside a playbook, so it has no stack file that an entry could name.
            if deploy.source.method.inline.is_some() {
                continue;
            }

            let keys = self.keys(stack, &deploy);
            let source = source(stack, &deploy);
            if self.disabled.contains(&stack.files) {
                let remark = format!("{source}; listing it might change the result of `check`");
                entries.push(commented_out(&entry(&keys, &remark)));
                continue;
            }
            entries.push(entry(&keys, &source));
            if !self.keeps_command(stack) {
                // With this entry, no deploy script is read for the stack, so the settings must list the placeholders
                // that the script fills in, such as `__TAG__`. Replaced strings that do not look like placeholders are
                // left out, because they are real values, and can be secrets.
                placeholders.extend(
                    deploy
                        .source
                        .unknown
                        .substitution_markers
                        .iter()
                        .filter(|it| looks_like_mark(it))
                        .cloned(),
                );
            }
        }

        entries.extend(self.skipped_entries());
        if entries.is_empty() {
            entries.push(commented_out(&entry(&EXAMPLE.map(str::to_owned), "an example")));
        }

        let mut lines = Vec::from_iter(self.is_complete.then(|| "discover = false".to_owned()));
        if !placeholders.is_empty() {
            lines.push(format!("placeholders = {}", array(&placeholders)));
        }
        lines.extend(entries);
        lines.join("\n")
    }

    /// Returns a commented entry for each skipped file that might be a stack.
    fn skipped_entries(&self) -> impl Iterator<Item = String> {
        let files = self.project.skipped().filter(|it| it.may_be_deployed() || it.has_swarm_keys);
        files.filter(|it| self.project.path(&it.path).starts_with(self.folder)).map(|file| {
            let stack = StackDefinition { files: vec![file.path], ..StackDefinition::default() };
            commented_out(&entry(&self.name_and_files(&stack), "skipped"))
        })
    }

    /// Whether the deploy command of a stack is still read. Its entry must then not repeat the command's flags, which
    /// would override later edits of the script.
    fn keeps_command(&self, stack: &StackDefinition) -> bool {
        !self.is_complete && matches!(stack.from, Origin::Deployed { .. })
    }

    /// Returns the lines of the `[[stacks]]` entry that `init` proposes for a stack.
    fn keys(&self, stack: &StackDefinition, deploy: &StackDeploy) -> Vec<String> {
        // If the stack's deploy command is still read, the entry must not repeat the command's flags, because it would
        // override later edits of the script.
        let keeps_command = self.keeps_command(stack);
        let mut keys = self.name_and_files(stack);
        // If several deploys have this name, the env files help to match each entry with its command.
        let has_namesake = deploy.source.qualifier.is_some();
        if !stack.env_files.is_empty() && (!keeps_command || has_namesake) {
            keys.push(format!("env-files = {}", self.paths(&stack.env_files)));
        }
        if !keeps_command {
            keys.extend(flags(&deploy.source.method));
            let first_unknown_program = deploy.source.unknown.steps.first();
            let rewriter = deploy.source.rendering.rewritten_by.as_ref().or(first_unknown_program);
            keys.extend(rewriter.map(|it| format!("rewritten-by = {}", string(it))));
        }
        keys
    }

    fn name_and_files(&self, stack: &StackDefinition) -> Vec<String> {
        let name = name_of(&self.project.root, stack).unwrap_or_default();
        vec![format!("name = {}", string(&name)), format!("files = {}", self.paths(&stack.files))]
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

/// Returns a `[[stacks]]` table with a comment in its first line.
fn entry(keys: &[String], remark: &str) -> String {
    format!("[[stacks]]  # {remark}\n{}", keys.join("\n"))
}

fn commented_out(lines: &str) -> String {
    format!("# {}", lines.replace('\n', "\n# "))
}

/// Says where a stack was found, such as `deploy.sh:3`.
fn source(stack: &StackDefinition, deploy: &StackDeploy) -> String {
    match &stack.from {
        Origin::Look => "inferred from its files".to_owned(),
        Origin::Deployed { path, line } | Origin::Settings { path, line } => {
            let guess = if deploy.source.unknown.name { "; the name was inferred" } else { "" };
            format!("{}:{line}{guess}", escape_control_chars(path))
        }
    }
}

/// Returns the lines of a `[[stacks]]` entry that say how its deploy differs from a plain `docker stack deploy`, such
/// as `prune = true`. The default of `--resolve-image` is `always`, which needs no line.
fn flags(method: &DeployMethod) -> Vec<String> {
    let mut keys = Vec::new();
    let is_plain = method.tool() == Tool::Docker;
    if !is_plain {
        keys.push(format!("deployed-with = {}", string(method.tool().name())));
    }

    let flags = method.flags;
    for (key, value) in [("prune", flags.prune), ("with-registry-auth", flags.with_registry_auth)] {
        // Docker has both flags off by default. Another tool may have them on, so it needs `false` to be written too.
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
