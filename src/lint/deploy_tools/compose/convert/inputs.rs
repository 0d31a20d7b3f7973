//! Finds the files and variables that the command line of Compose would, and refuses what it refuses.

use std::path::{Path, PathBuf};

use swarm_plan_core::source::{SourceId, Span, normalize_path};
use swarm_plan_core::stack::environment::Environment;
use swarm_plan_core::yaml::{Document, Node};

use crate::deploy_tools::compose::convert::converter::{ComposeConverter, ConversionTopic};
use crate::deploy_tools::compose::convert::{InvalidProject, nodes};
use crate::deploy_tools::compose::project::{
    self, ComposeProject, MergePoint, PathStyle, RenamedVariable,
};
use crate::deploy_tools::compose::template::{ComposeVariables, PROJECT};
use crate::deploy_tools::compose::{DEFAULT_FILES, OVERRIDE_FILES};
use crate::deploy_tools::tree;

const SECTIONS: [&str; 5] = ["services", "networks", "volumes", "configs", "secrets"];

const OWN_VARIABLES: ConversionTopic = (
    "an included file has its own variables, but a stack has only one set, so one is renamed",
    "keep it and deploy with the commands below, or rename the variable in the included project",
);

const IGNORED_OVERRIDE: ConversionTopic = (
    "Git ignores this override but not the stack file, so it is left out",
    "do without it, or add the stack file to `.gitignore` and convert again",
);

impl ComposeConverter<'_, '_> {
    /// Reads the Compose project to convert: its files, its `.env`, and what they `include` or extend. Fails at the
    /// first mistake that Compose would refuse.
    ///
    /// It also sets up the converter with the project's name, directory and variables. Those of env files are added to
    /// `self.request.variables`, and their names are kept in `self.from_files`.
    pub(super) fn read_project(&mut self) -> Result<ComposeProject, InvalidProject> {
        // These are the variables of the process, before any env file is read.
        let exported = self.request.variables.clone();
        // There is at least one file, and Compose takes its directory for that of the project.
        let paths = self.find_files(&exported)?;
        paths[0].parent().unwrap_or(&paths[0]).clone_into(&mut self.project_directory);
        self.read_dotenv(&self.project_directory.clone())?;
        let files = paths.iter().map(|it| self.read(it, None)).collect::<Result<Vec<_>, _>>()?;

        let request = project::ProjectRequest {
            files: &files,
            directory: &self.project_directory,
            environment: &Environment::from(self.request.variables.clone()),
            name: None,
            named_after: &self.project_directory,
            // No repository limits which files may be read.
            root: None,
            shown: &|path| project::relative(path, &self.request.directory),
            disk: self.request.disk,
        };
        let mut project = project::load(self.sources, &request);

        for (source, document) in &project.documents {
            check_document(*source, document)?;
        }
        // `given_up` has what the reader could not follow, such as a missing `include`.
        if let Some(first) = project.given_up.drain(..).next() {
            return Err(first.reason);
        }

        self.overrides = files[1..].to_vec();
        self.inputs.append(&mut project.inputs);
        self.name = if project.name.is_empty() { "stack".to_owned() } else { project.name.clone() };

        self.request.variables.append(&mut project.variables);
        let added = self.request.variables.keys().filter(|it| !exported.contains_key(*it));
        self.from_files = added.cloned().collect();
        // Compose files can use `${COMPOSE_PROJECT_NAME}`.
        self.request.variables.insert(PROJECT.to_owned(), self.name.clone());
        Ok(project)
    }

    /// Merges all files of a Compose project into one YAML tree, as Compose does, but without replacing variables.
    /// Relative paths are rewritten to start in the directory of the new stack file.
    ///
    /// The top-level `name` and `version` are removed, each with a note for the user.
    pub(super) fn merge_project(
        &mut self,
        project: &ComposeProject,
    ) -> Result<Node, InvalidProject> {
        // The following notes are about the whole file, not about one service.
        self.enter(&[]);
        let mut roots = Vec::new();
        // The text of an override file that Git ignores must stay out of a stack file that Git tracks. The merge takes
        // one root for each document, so such a file gets an empty one.
        let nothing = nodes::mapping([], Span::default());
        for (source, document) in &project.documents {
            let is_kept = self.may_copy(*source)?;
            roots.push(if is_kept { &document.root } else { &nothing });
            if is_kept && !self.compose_files.contains(source) {
                self.compose_files.push(*source);
            }
        }

        let paths = PathStyle { base: self.base(), variables: Some(&self.request.variables) };
        let mut root = project.merge(&roots, &paths, self.sources);
        for (key, why) in [
            ("name", "`name` becomes the name of the stack"),
            ("version", "`version` is removed, because it limits the keys that Docker accepts"),
        ] {
            if let Some(entry) = tree::remove(&mut root, key) {
                self.note_translation(key, entry.key.span, why);
            }
        }

        self.note_merges(project);
        Ok(root)
    }

    /// Tells the user where the conversion has merged in an override file, an `include` or an `extends`, since the
    /// stack file no longer shows that.
    ///
    /// If included projects give one variable different values, one was renamed, as from `TAG` to `TAG_2`. The user
    /// must review that.
    fn note_merges(&mut self, project: &ComposeProject) {
        for RenamedVariable { span, old, new } in &project.renamed {
            self.note_decision_needed(
                "include",
                *span,
                &format!("{old} becomes {new}"),
                OWN_VARIABLES,
            );
        }

        for merge in &project.merges {
            let (owner, key, span, message) = match merge {
                MergePoint::File(it) => {
                    (vec![], "", Span::new(*it, 0, 0), "this file is merged in")
                }
                MergePoint::Include(it) => {
                    (vec![], "include", *it, "the included objects are copied in")
                }
                MergePoint::Extends { service, span } => (
                    vec!["services", service],
                    "extends",
                    *span,
                    "the extended service is merged in",
                ),
            };
            // Skip the files whose text is not copied. `enter` selects the object that the note is about.
            if self.compose_files.contains(&span.source) {
                self.enter(&owner);
                self.note_translation(key, span, message);
            }
        }
    }

    /// Returns whether the text of a Compose file may be copied into the stack file. A file that Git ignores can have
    /// secrets, so that is only allowed if Git ignores the stack file too.
    ///
    /// Otherwise, an override file is left out with a note. Any other file is essential, so the conversion fails.
    fn may_copy(&mut self, source: SourceId) -> Result<bool, InvalidProject> {
        let name = &self.sources.get(source).name;
        let disk = self.request.disk;
        if !disk.is_ignored(&normalize_path(&self.request.directory.join(name))) {
            return Ok(true);
        }
        if disk.is_ignored(&self.request.output) {
            self.has_ignored_text = true;
            return Ok(true);
        }
        if self.overrides.contains(&source) {
            self.note_decision_needed("", Span::new(source, 0, 0), "", IGNORED_OVERRIDE);
            return Ok(false);
        }

        let output = self.shown(&self.request.output);
        let message =
            format!("Git ignores {name}, whose text would move; add {output} to `.gitignore` too");
        Err(InvalidProject { span: None, message })
    }

    /// Returns the Compose files, at least one, as Compose finds them: from the command line, else from `COMPOSE_FILE`,
    /// else by their default names.
    ///
    /// Env files can set `COMPOSE_FILE`, so they are read here. They don't override `exported`, the variables of the
    /// process.
    fn find_files(&mut self, exported: &ComposeVariables) -> Result<Vec<PathBuf>, InvalidProject> {
        let here = self.request.directory.clone();
        let mut files = self.request.files.clone();
        for path in self.request.env_files.clone() {
            self.read_variables(&path, exported)?;
        }

        if files.is_empty() {
            self.read_dotenv(&here)?;
            let listed = self.expand("${COMPOSE_FILE}");
            let listed = std::env::split_paths(&listed).filter(|it| !it.as_os_str().is_empty());
            files = listed.map(|it| normalize_path(&here.join(it))).collect();
        }

        if files.is_empty() { self.default_files(&here) } else { Ok(files) }
    }

    /// Returns the nearest Compose file with a default name in or above `directory`, and its override file, if any.
    fn default_files(&self, directory: &Path) -> Result<Vec<PathBuf>, InvalidProject> {
        let mut candidates =
            directory.ancestors().flat_map(|parent| DEFAULT_FILES.map(|name| parent.join(name)));
        let Some(main) = candidates.find(|it| self.exists(it)) else {
            let message =
                "there is no compose.yaml or docker-compose.yml here; name the file".into();
            return Err(InvalidProject { span: None, message });
        };

        let overrides = OVERRIDE_FILES.map(|it| main.with_file_name(it));
        let mut files = vec![main];
        files.extend(overrides.into_iter().find(|it| self.exists(it)));
        Ok(files)
    }

    fn read_dotenv(&mut self, directory: &Path) -> Result<(), InvalidProject> {
        let path = directory.join(".env");
        if self.request.env_files.is_empty() && self.exists(&path) && !self.dotenv.contains(&path) {
            self.read_variables(&path, &self.request.variables.clone())?;
        }
        Ok(())
    }

    /// Adds the variables of a file, except those in `kept`.
    fn read_variables(
        &mut self,
        path: &Path,
        kept: &ComposeVariables,
    ) -> Result<(), InvalidProject> {
        let source = self.read(path, None)?;
        self.dotenv.push(path.to_owned());
        let is_set = |name: &str| kept.contains_key(name);
        project::assign(self.sources, source, &mut self.request.variables, &is_set, false)
    }
}

/// Fails unless a file is one valid YAML document with the outline of a Compose file.
fn check_document(source: SourceId, document: &Document) -> Result<(), InvalidProject> {
    if let Some(error) = document.errors.first() {
        // The parser's own message could reveal a secret if it repeats a value.
        let message = if error.repeats_value { "invalid YAML" } else { &error.message };
        return Err(InvalidProject::at(error.span, message));
    }
    if let Some(duplicate) = document.duplicates.first() {
        return Err(InvalidProject::at(
            duplicate.again,
            format!("`{}` is set twice", duplicate.key),
        ));
    }
    if let Some(span) = document.second_document {
        return Err(InvalidProject::at(span, "move this second document to a file, and name both"));
    }
    if document.root.as_map().is_none() {
        let start = Span::new(source, 0, 0);
        return Err(InvalidProject::at(start, "a Compose file must be a mapping with `services`"));
    }

    // Each section, such as `services`, and each object in it must be a mapping or empty.
    let sections = SECTIONS.iter().filter_map(|name| document.root.get(name));
    let objects_and_sections = sections
        .flat_map(|section| tree::entries(section).iter().map(|it| &it.node).chain([section]));
    for node in objects_and_sections {
        // A tag keeps a scalar a string, so `web: !reset null` has the text `null`.
        let is_empty = node.is_null() || node.as_text() == Some("null");
        if !is_empty && node.as_map().is_none() {
            return Err(InvalidProject::at(node.span(), "this must be a mapping"));
        }
    }
    Ok(())
}
