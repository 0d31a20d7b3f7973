//! Converts a Compose project into a stack file.
//!
//! ```text
//! files ─ inputs ─▶ one tree ─ translations ─▶ the tree of the stack ─ text ─▶ the first file, edited
//! ```
//!
//! The rules of `check` judge the text. If a translation avoids one of their findings, it is made again.
//! The trees are never interpolated. The present value of a variable only decides which translation applies.
//!
//! Start at the function `convert`, and then read `translate`. Most files add the methods for one group of keys to
//! `ComposeConverter`.

mod commands;
mod converter;
mod env_files;
mod image_volumes;
mod inputs;
mod keys;
mod mounts;
mod networks;
mod nodes;
mod objects;
mod ports;
mod services;
mod steps;
mod text;
mod variables;
mod verify;

use std::collections::BTreeMap;
use std::path::PathBuf;

pub(crate) use keys::JOBS_AS_SERVICES;
pub(crate) use services::{CPU_PERIOD, MOVED_KEYS};
pub use verify::{DraftFinding, DraftFindingKind, DraftStackFile};

use swarm_plan_core::source::{Files, SourceId, Sources, Span};
use swarm_plan_core::yaml::Node;

use crate::deploy_tools::compose::convert::converter::ComposeConverter;
pub use crate::deploy_tools::compose::project::InvalidProject;
use crate::deploy_tools::tree;

/// A project to convert. All paths are absolute.
pub struct ConversionRequest<'a> {
    /// The Compose files. If there is none, they are searched as Compose does, from `directory`.
    pub files: Vec<PathBuf>,
    /// The files that replace `.env`.
    pub env_files: Vec<PathBuf>,
    /// The profiles that replace `COMPOSE_PROFILES`.
    pub profiles: &'a [String],
    pub output: PathBuf,
    /// The current directory, from which reports name files.
    pub directory: PathBuf,
    /// The variables of the process.
    pub variables: BTreeMap<String, String>,
    pub disk: &'a dyn Files,
    /// Returns what the rules of `check` find.
    pub check: fn(&DraftStackFile) -> Vec<DraftFinding>,
}

/// The files to write, and what a person must know about them.
pub struct Conversion {
    /// The name of the project, which the stack needs to find its volumes.
    pub name: String,
    /// The stack file comes last.
    pub files: Vec<NewFile>,
    /// The absolute paths of all files that the project reads.
    pub inputs: Vec<PathBuf>,
    pub notes: Vec<ConversionNote>,
    /// The Compose files among the sources.
    pub compose_files: Vec<SourceId>,
    /// The shell commands that lead to the deploy, in order.
    pub steps: Vec<String>,
}

/// A file to write.
pub struct NewFile {
    /// The absolute path.
    pub path: PathBuf,
    /// The path from the current directory.
    pub shown: String,
    pub text: String,
    /// Whether it may hold passwords from an env file.
    pub is_private: bool,
}

/// One difference between the project and the stack file.
pub struct ConversionNote {
    pub kind: ConversionNoteKind,
    /// The keys that lead to it, such as `services`, `web` and `ports`. Empty for a line of `.env`.
    pub path: Vec<String>,
    pub span: Span,
    /// What differs. Notes with the same message are reported together.
    pub message: String,
    /// The item that it is about, such as a port. It may be empty, and never has the value of a variable.
    pub item: String,
    /// What a person can do. Empty for a translation.
    pub choices: String,
}

/// What a [`ConversionNote`] asks of a person.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ConversionNoteKind {
    /// Nothing: the stack file says the same in other words.
    Translation,
    /// To know how a swarm differs.
    Remark,
    /// To check the safe choice that was made.
    Decision,
}

impl ConversionNote {
    /// Returns the name of the service that the note is about.
    pub fn service(&self) -> Option<&str> {
        match &self.path[..] {
            [section, name, ..] if section == "services" => Some(name),
            _ => None,
        }
    }
}

/// Converts a Compose project into a stack file, with notes about what differs in a swarm. Adds the files that it reads
/// to `sources`, and the variables of `.env` to the request.
///
/// # Errors
///
/// Fails if a file cannot be read, if Compose would refuse the project, or if Docker would refuse the result.
pub fn convert(
    request: &mut ConversionRequest,
    sources: &mut Sources,
) -> Result<Conversion, InvalidProject> {
    let mut converter = ComposeConverter::new(request, sources);
    let project = converter.read_project()?;
    let mut merged = converter.merge_project(&project)?;
    converter.require_variables(&merged)?;
    let left_out = converter.choose_services(&mut merged)?;
    let left_out: Vec<_> = left_out.iter().map(String::as_str).collect();

    // The rules of `check` run on the result. If `learn` finds that another translation avoids a finding, as by keeping
    // a bind mount instead of making it a config, the translation is repeated once.
    let notes_before_attempts = converter.notes.len();
    let mut is_second_attempt = false;
    loop {
        let mut root = merged.clone();
        converter.translate(&mut root)?;
        let (first_file, _) = project.documents[0];
        converter.verify(first_file, &root)?;
        let text = text::write(&converter, &project.documents, root.clone(), &left_out);

        let findings = converter.check(&text, &root);
        let needs_another_attempt = !is_second_attempt && converter.learn(&findings);
        if !needs_another_attempt {
            converter.report(findings);
            let text = text::finish(&converter, &text);
            return Ok(converter.finish(text));
        }

        converter.forget_translations(notes_before_attempts);
        is_second_attempt = true;
    }
}

/// Adds the variables of the project's env files to the request, with the values that Compose gives them.
///
/// # Errors
///
/// Fails if a file cannot be read, or if Compose would refuse it.
pub fn read_variables(
    request: &mut ConversionRequest,
    sources: &mut Sources,
) -> Result<(), InvalidProject> {
    ComposeConverter::new(request, sources).read_project().map(drop)
}

impl ComposeConverter<'_, '_> {
    /// Rewrites the merged Compose files in `root` into a stack file, and collects notes for the user. It translates
    /// each service, then the top-level objects, and finally adapts the remaining keys and variables to Docker.
    ///
    /// Many steps remove the keys that they translate, so a step that reads such a key must come earlier.
    fn translate(&mut self, root: &mut Node) -> Result<(), InvalidProject> {
        let mut services = tree::get_mut(root, &["services"]).map_or_default(std::mem::take);
        // These are the services whose completion another one waits for, with `service_completed_successfully`.
        let awaited = self.awaited(&services);
        // These are the aliases that `links: [db:database]` gives to other services.
        let links = self.links(&services);
        self.rename_dotted(root, &mut services);

        for entry in tree::entries_mut(&mut services) {
            // Each call below rewrites one group of keys, and its notes are attached to this service.
            self.enter(&["services", &entry.key.text]);
            // `awaited` and `links` identify a service by the position of its name, which survives a rename.
            let name_span = entry.key.span;
            // `image` removes `build`, so the Dockerfile has to be read first.
            let built = self.dockerfile(&entry.node);
            self.image(entry)?;

            let service = &mut entry.node;
            self.limits(service);
            let is_awaited = awaited.contains(&name_span);
            // Read this before `restart`, which can remove the key.
            let always_restarts =
                matches!(&*self.value(service.get("restart")), "always" | "unless-stopped");
            self.restart(service, is_awaited);
            // `one_shot` makes a service that is meant to end, such as a migration, a Swarm job. `restart: always`
            // shows that it is meant to keep running, unless another service waits for its completion.
            if is_awaited || !always_restarts {
                self.one_shot(service, is_awaited);
            }

            self.start_order(service);
            self.commands(service);
            self.env_files(service)?;
            self.labels(service)?;
            // This reads `network_mode`, which `attachments` removes.
            self.ports(service)?;

            let aliases = links
                .iter()
                .filter(|(linked, _)| *linked == name_span)
                .map(|(_, alias)| alias.clone());
            self.attachments(service, aliases.collect(), root)?;
            self.mounts(service, root)?;
            self.image_volumes(service, built);
        }

        self.networks(root);
        self.objects(root, &services)?;
        nodes::set(root, &["services"], services);
        // These come last: `keys` removes what no translation has taken, and `variables` must see the new values
        // too.
        self.keys(root)?;
        self.variables(root);
        Ok(())
    }
}
