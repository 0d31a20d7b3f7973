//! The state of a conversion, and what all translations need.

use std::collections::{BTreeMap, BTreeSet};
use std::path::{Path, PathBuf};

use swarm_plan_core::source::{SourceId, Sources, Span, normalize_path};
use swarm_plan_core::yaml::Node;

use crate::deploy_tools::compose::convert::steps::SetupStep;
use crate::deploy_tools::compose::convert::{
    Conversion, ConversionNote, ConversionNoteKind, ConversionRequest, InvalidProject, NewFile,
    nodes,
};
use crate::deploy_tools::compose::project::{read_source, relative};
use crate::deploy_tools::compose::template;
use crate::deploy_tools::tree;

/// What differs in a swarm, and what a person can do about it.
pub(super) type ConversionTopic = (&'static str, &'static str);

const FIXED: ConversionTopic = (
    "Docker cannot take this value from a variable, so it is written for the present one",
    "keep it, and change the stack file when the variable changes",
);

/// The state of one run of `swarm-plan convert`, which turns a Compose project into a stack file.
///
/// It reads the project, merges its files into one tree, and drops the services that Compose would not start. Then
/// it translates the tree, writes it as text, and runs the rules on that. If their findings add to `jobs` or
/// `kept_mounts`, it repeats these last three steps once.
///
/// Each difference becomes a note on the object that [`Self::enter`] selected. There are three kinds:
///
/// - [`Self::note_translation`]: the meaning is the same, as when `container_name` becomes a network alias.
/// - [`Self::remark`]: a swarm behaves differently, as when a port goes through the routing mesh.
/// - [`Self::note_decision_needed`]: the user must review a choice, as when the port `127.0.0.1:80:80` is left out.
///
/// Unlike `ComposeConfigPrinter`, which predicts what `docker compose config` gives Docker, it keeps variables as
/// references wherever it can.
pub(super) struct ComposeConverter<'a, 'r> {
    pub(super) request: &'a mut ConversionRequest<'r>,
    pub(super) sources: &'a mut Sources,
    /// The name of the project.
    pub(super) name: String,
    /// The directory of the first Compose file.
    pub(super) project_directory: PathBuf,
    /// The Compose files whose text the stack file has. It is written as an edit of the first.
    pub(super) compose_files: Vec<SourceId>,
    /// The files of the command after the first.
    pub(super) overrides: Vec<SourceId>,
    /// Whether Git ignores one of the Compose files.
    pub(super) has_ignored_text: bool,
    /// The files whose variables fill in the Compose files, such as `.env`.
    pub(super) dotenv: Vec<PathBuf>,
    /// The variables that these files set, and the process does not.
    pub(super) from_files: Vec<String>,
    /// The names of the new files that have text from a file that Git ignores.
    pub(super) ignored: BTreeSet<String>,
    /// The variables that the stack file needs.
    pub(super) used: BTreeSet<String>,
    pub(super) inputs: Vec<PathBuf>,
    pub(super) files: Vec<NewFile>,
    pub(super) notes: Vec<ConversionNote>,
    pub(super) steps: BTreeSet<SetupStep>,
    /// Whether a password of an env file has moved into the stack file.
    pub(super) has_password: bool,
    /// The services whose command ends, according to the rules.
    pub(super) jobs: BTreeSet<String>,
    /// The places of the bind mounts that have become configs or secrets.
    pub(super) replaced_mounts: BTreeSet<Span>,
    /// The places of those that must stay, each with the rule that the new object would break.
    pub(super) kept_mounts: BTreeMap<Span, &'static str>,
    /// The path of the object that is being translated.
    owner: Vec<String>,
}

impl<'a, 'r> ComposeConverter<'a, 'r> {
    pub(super) fn new(request: &'a mut ConversionRequest<'r>, sources: &'a mut Sources) -> Self {
        Self {
            request,
            sources,
            name: String::new(),
            project_directory: PathBuf::new(),
            compose_files: Vec::new(),
            overrides: Vec::new(),
            has_ignored_text: false,
            dotenv: Vec::new(),
            from_files: Vec::new(),
            ignored: BTreeSet::new(),
            used: BTreeSet::new(),
            inputs: Vec::new(),
            files: Vec::new(),
            notes: Vec::new(),
            steps: BTreeSet::new(),
            has_password: false,
            jobs: BTreeSet::new(),
            replaced_mounts: BTreeSet::new(),
            kept_mounts: BTreeMap::new(),
            owner: Vec::new(),
        }
    }

    /// Returns to the state before the translations, in which there were this many notes.
    pub(super) fn forget_translations(&mut self, notes: usize) {
        self.notes.truncate(notes);
        self.ignored.clear();
        self.used.clear();
        self.files.clear();
        self.steps.clear();
        self.replaced_mounts.clear();
        self.has_password = false;
    }

    /// Makes the following notes belong to the object at `path`.
    pub(super) fn enter(&mut self, path: &[&str]) {
        self.owner = path.iter().map(|it| (*it).to_owned()).collect();
    }

    /// Returns the name of the object that is being translated.
    pub(super) fn owner(&self) -> &str {
        self.owner.last().map_or("", String::as_str)
    }

    /// Adds a note for the user about a `key` of the service or other object that is being translated, or about the
    /// whole object if `key` is empty.
    ///
    /// `item` names the affected value, such as one port, and can be empty. `topic` has the message, and what the user
    /// can do about it.
    pub(super) fn note(
        &mut self,
        kind: ConversionNoteKind,
        key: &str,
        span: Span,
        item: &str,
        topic: (&str, &str),
    ) {
        let mut path = self.owner.clone();
        if !key.is_empty() {
            path.push(key.to_owned());
        }

        let (message, choices) = topic;
        let [message, item, choices] = [message, item, choices].map(str::to_owned);
        self.notes.push(ConversionNote { kind, path, span, message, item, choices });
    }

    pub(super) fn note_translation(&mut self, key: &str, span: Span, message: &str) {
        self.note(ConversionNoteKind::Translation, key, span, "", (message, ""));
    }

    pub(super) fn note_decision_needed(
        &mut self,
        key: &str,
        span: Span,
        item: &str,
        topic: ConversionTopic,
    ) {
        self.note(ConversionNoteKind::Decision, key, span, item, topic);
    }

    pub(super) fn remark(&mut self, key: &str, span: Span, topic: ConversionTopic) {
        self.note(ConversionNoteKind::Remark, key, span, "", topic);
    }

    /// Returns the present value of a text with variables.
    pub(super) fn expand(&self, text: &str) -> String {
        template::value(text, &self.request.variables)
    }

    /// Returns the present value of a scalar. It is empty for any other node.
    pub(super) fn value(&self, node: Option<&Node>) -> String {
        self.expand(&node.and_then(tree::scalar_text).unwrap_or_default())
    }

    /// Like [`Self::value`], for a setting that the stack file spells out. Reports its variables.
    pub(super) fn fixed(&mut self, key: &str, node: &Node) -> String {
        let names = template::names_in(node.as_text().unwrap_or_default());
        if !names.is_empty() {
            self.note_decision_needed(key, node.span(), &names.join(", "), FIXED);
        }
        self.value(Some(node))
    }

    /// Returns the directory of the stack file, where the relative paths of the tree start.
    pub(super) fn base(&self) -> &Path {
        self.request.output.parent().unwrap_or(&self.request.output)
    }

    /// Returns the absolute path for the present value of a path in the tree.
    pub(super) fn resolve(&self, value: &str) -> PathBuf {
        let home = self.request.variables.get("HOME");
        match (value.strip_prefix("~/"), home) {
            (Some(rest), Some(home)) => normalize_path(&Path::new(home).join(rest)),
            _ => normalize_path(&self.base().join(value)),
        }
    }

    /// Returns a path as reports show it.
    pub(super) fn shown(&self, path: &Path) -> String {
        relative(path, &self.request.directory)
    }

    pub(super) fn exists(&self, path: &Path) -> bool {
        self.request.disk.size(path).is_ok()
    }

    /// Reads a file. `named_at` is the place that names it.
    pub(super) fn read(
        &mut self,
        path: &Path,
        named_at: Option<Span>,
    ) -> Result<SourceId, InvalidProject> {
        let name = self.shown(path);
        let source = read_source(self.sources, self.request.disk, path, name, named_at)?;
        self.inputs.push(path.to_owned());
        Ok(source)
    }

    /// Plans a new file in the directory next to the stack file, such as `stack.files`. Returns the path by which the
    /// stack file refers to it.
    ///
    /// `wanted` is its name, which gets a number if a file with another text has it. `is_private` marks a file that may
    /// hold passwords.
    pub(super) fn add_file(&mut self, wanted: &str, text: String, is_private: bool) -> String {
        let directory = self.request.output.with_extension("files");
        let is_safe = |it: char| it.is_ascii_alphanumeric() || "_-.".contains(it);
        // Avoid a hidden file, and characters such as `/`.
        let wanted = wanted.trim_start_matches('.').replace(|it| !is_safe(it), "_");
        let known = |name: &str| self.files.iter().find(|it| it.path == directory.join(name));
        let is_taken =
            |name: &str| name.is_empty() || known(name).is_some_and(|it| it.text != text);
        let name = nodes::free_name(&wanted, is_taken);

        let path = directory.join(&name);
        let written = format!("./{}", template::escape(&relative(&path, self.base())));
        if known(&name).is_none() {
            self.files.push(NewFile { shown: self.shown(&path), path, text, is_private });
        }
        // The text may come from a Compose file that Git ignores, so Git must ignore this file too.
        if self.has_ignored_text {
            self.ignored.insert(name);
        }
        written
    }

    /// Ends the conversion, and returns the files to write with the notes and commands for the user. `text` is the
    /// content of the stack file.
    pub(super) fn finish(mut self, text: String) -> Conversion {
        // New files with text from a file that Git ignores get a `.gitignore`, so that they aren't committed.
        if !self.ignored.is_empty() {
            let path = self.request.output.with_extension("files").join(".gitignore");
            let text = self.ignored.iter().flat_map(|it| ["/", it, "\n"]).collect();
            self.files.push(NewFile { shown: self.shown(&path), path, text, is_private: false });
        }

        let path = self.request.output.clone();
        let is_private = self.has_password;
        self.files.push(NewFile { shown: self.shown(&path), path, text, is_private });

        let steps = self.commands_to_run();
        let Self { name, files, inputs, notes, compose_files, .. } = self;
        Conversion { name, files, inputs, notes, compose_files, steps }
    }
}
