//! Follows `include` and `extends`, and reads the files that they name.

use std::collections::{BTreeMap, BTreeSet};
use std::path::{Path, PathBuf};
use std::rc::Rc;

use swarm_plan_core::source::{self, Files, SourceId, Sources, Span, go_error, normalize_path};
use swarm_plan_core::stack::joined::parse_files;
use swarm_plan_core::stack::substitution_markers;
use swarm_plan_core::stack::unknown::PartialStack;
use swarm_plan_core::yaml::{Entry, Map, Node, Value};

use crate::deploy_tools::compose::project::{
    ComposeProject, ExtendedService, InvalidProject, LocatedDocument, MergePoint, ProjectFile,
    ProjectRequest, SkippedProjectPart, variables,
};
use crate::deploy_tools::compose::template::{self, ComposeVariables, PROJECT};
use crate::deploy_tools::tree;

/// The maximum number of files in a project. A file counts each time it is included.
const MAX_FILES: usize = 200;

/// The maximum length of a chain of `extends`.
const MAX_EXTENDS: usize = 64;

/// Reads a Compose project: the files of `request`, and those that their `include` and `extends` add. The new files are
/// added to `sources`. Mistakes are recorded in the result, and do not stop the loading.
pub(in crate::deploy_tools::compose) fn load(
    sources: &mut Sources,
    request: &ProjectRequest,
) -> ComposeProject {
    let mut reader = Reader {
        request,
        sources,
        project: ComposeProject::default(),
        scopes: Vec::new(),
        open: Vec::new(),
        included: 0,
    };

    let mut command_variables = ComposeVariables::clone(request.environment);
    // Files that the deploy joins into one text, as with `cat a.yml b.yml`, share anchors and are parsed together.
    if request.environment.joined_texts().is_empty() {
        for source in request.files {
            reader.parse(*source);
        }
    } else {
        reader.project.documents = parse_files(reader.sources, request.files, request.environment);
    }

    let name = reader.name(&command_variables);
    if !name.is_empty() {
        command_variables.insert(PROJECT.to_owned(), name.clone());
    }

    // `scopes` has the variables of each document. The files of the command share one set.
    let command_variables = Rc::new(command_variables);
    reader.scopes = vec![Rc::clone(&command_variables); request.files.len()];
    // These files have no location that names them, unlike included ones.
    let files = (0..request.files.len()).map(|it| (it, None)).collect();
    let parts = reader.follow_documents(files, request.directory, &mut BTreeSet::new());

    let mut project = ComposeProject { name, parts, ..reader.project };
    // An included project can have its own `.env`, but a stack is interpolated with one set of variables.
    let has_own_variables = reader.scopes.iter().any(|it| !Rc::ptr_eq(it, &command_variables));
    if has_own_variables {
        variables::join(&mut project, &command_variables, &reader.scopes);
    }
    project
}

/// Reads a file of a Compose project into `sources`, under the `name` that reports show. A file that is already there
/// keeps its ID. An error points at `named_at`, the place that refers to the file, such as an item of `include`.
pub(in crate::deploy_tools::compose) fn read_source(
    sources: &mut Sources,
    disk: &dyn Files,
    path: &Path,
    name: String,
    named_at: Option<Span>,
) -> Result<SourceId, InvalidProject> {
    let unread = |why: String| InvalidProject {
        span: named_at,
        message: format!("cannot read {name}: {why}"),
    };
    let bytes = disk.read(path).map_err(|it| unread(go_error(&it)))?;
    let text = source::FileKind::Stack.decode(&bytes).map_err(|it| unread(it.to_string()))?;

    let known = sources.all().find(|(_, source)| source.name == name).map(|(id, _)| id);
    Ok(known.unwrap_or_else(|| sources.add(name, text)))
}

struct Reader<'a> {
    request: &'a ProjectRequest<'a>,
    sources: &'a mut Sources,
    project: ComposeProject,
    /// The variables of each document.
    scopes: Vec<Rc<ComposeVariables>>,
    /// The files whose includes are being read.
    open: Vec<SourceId>,
    /// The number of files that were included so far.
    included: usize,
}

impl Reader<'_> {
    fn parse(&mut self, source: SourceId) {
        let marks = &self.request.environment.unknown().substitution_markers;
        let mut document =
            substitution_markers::parse(source, &self.sources.get(source).text, marks);
        // Compose accepts an empty override.
        if document.root.is_null() && !self.project.documents.is_empty() {
            document.root.value = Value::Map(Map::default());
        }
        self.project.documents.push((source, document));
    }

    fn root(&self, document: usize) -> &Node {
        let (_, document) = &self.project.documents[document];
        &document.root
    }

    /// Returns the name of the Compose project, without the characters that Compose does not allow.
    ///
    /// As in Compose, it comes from `-p`, else from `COMPOSE_PROJECT_NAME`, else from the last file with a top-level
    /// `name`, else from the directory.
    fn name(&self, variables: &ComposeVariables) -> String {
        let written =
            self.project.documents.iter().rev().find_map(|(_, document)| document.root.get("name"));
        let directory = self.request.named_after.file_name();
        let candidates = [
            self.request.name.map(str::to_owned),
            variables.get(PROJECT).cloned(),
            written.map(|it| value(it, variables)),
            directory.map(|it| it.to_string_lossy().into_owned()),
        ];

        let allowed = |text: String| {
            let mut name = text.to_lowercase();
            name.retain(|it| it.is_ascii_alphanumeric() || matches!(it, '_' | '-'));
            name.trim_start_matches(['_', '-']).to_owned()
        };
        candidates.into_iter().flatten().map(allowed).find(|it| !it.is_empty()).unwrap_or_default()
    }

    /// Records a mistake for which Compose refuses the project.
    fn refuse(&mut self, span: Option<Span>, message: String) {
        self.project
            .given_up
            .push(SkippedProjectPart { reason: InvalidProject { span, message }, partial: None });
    }

    /// Records a part that Compose may be able to follow on the machine that deploys.
    fn give_up(&mut self, reason: InvalidProject) {
        let partial = Some(PartialStack::Unread(reason.message.clone()));
        self.project.given_up.push(SkippedProjectPart { reason, partial });
    }

    /// Reads a file that a Compose project refers to in the node `written`, such as an item of `include`.
    ///
    /// Returns `None` if it is unreadable or outside the repository. It may still exist on the machine that deploys, so
    /// it is recorded as an unknown part, and not as a certain mistake.
    fn read(&mut self, path: &Path, written: &Node) -> Option<SourceId> {
        let name = (self.request.shown)(path);
        let span = written.span();
        let source = if self.request.root.is_some_and(|it| !path.starts_with(it)) {
            Err(InvalidProject::at(span, format!("{name} is outside the repository")))
        } else {
            read_source(self.sources, self.request.disk, path, name, Some(span))
        };

        match source {
            Ok(source) => {
                self.project.inputs.push(path.to_owned());
                Some(source)
            }
            Err(reason) => {
                let path = tree::scalar_text(written).unwrap_or_default();
                self.project.given_up.push(SkippedProjectPart {
                    reason,
                    partial: Some(PartialStack::MissingFile(path)),
                });
                None
            }
        }
    }

    /// Reads and parses a Compose file that `include` or `extends` names in the node `written`. Returns its index in
    /// the project's documents, or `None` after recording that it is unreadable, outside the repository, or one file
    /// too many.
    ///
    /// `scope` has the variables that apply to the file. An earlier document is reused only if it has the same ones,
    /// because two included projects can share a file while each has its own `.env`.
    fn document(
        &mut self,
        path: &Path,
        written: &Node,
        scope: &Rc<ComposeVariables>,
    ) -> Option<usize> {
        let name = (self.request.shown)(path);
        let mut all = self.project.documents.iter().zip(&self.scopes);
        let known = all.position(|((source, _), its_scope)| {
            self.sources.get(*source).name == name && its_scope == scope
        });
        if known.is_some() || !self.has_room(self.scopes.len(), written) {
            return known;
        }
        let source = self.read(path, written)?;
        self.parse(source);
        self.scopes.push(Rc::clone(scope));
        Some(self.scopes.len() - 1)
    }

    fn has_room(&mut self, files: usize, written: &Node) -> bool {
        if files >= MAX_FILES {
            let message = format!("the project has more than {MAX_FILES} files");
            self.give_up(InvalidProject::at(written.span(), message));
        }
        files < MAX_FILES
    }

    /// Follows the `include` and `extends` of documents that override each other, as with `-f a.yml -f b.yml`. Each
    /// is given by its index and the place that names it. Adds the names of their services to `services`.
    fn follow_documents(
        &mut self,
        documents: Vec<(usize, Option<Span>)>,
        directory: &Path,
        services: &mut BTreeSet<String>,
    ) -> Vec<ProjectFile> {
        let mut parts = Vec::new();
        for (document, named_at) in documents {
            let (source, _) = self.project.documents[document];
            // `open` is the chain of files whose `include` is being followed.
            if let Some(cycle_start) = self.open.iter().position(|it| *it == source) {
                let cycle = self.open[cycle_start..].iter().chain([&source]);
                let cycle: Vec<_> = cycle.map(|it| self.sources.get(*it).name.as_str()).collect();
                let message = format!("`include` has a cycle: {}", cycle.join(" includes "));
                self.refuse(named_at, message);
                continue;
            }

            // Each document after the first is merged over the earlier ones.
            if !parts.is_empty() {
                self.project.merges.push(MergePoint::File(source));
            }
            let file = LocatedDocument { document, directory: directory.to_owned() };
            self.open.push(source);
            let items = tree::items(self.root(document).get("include")).to_vec();
            let includes = items.iter().map(|it| self.include(it, &file, services)).collect();
            self.open.pop();

            // These are the services that the `extends` of this file lead to.
            let bases = self.all_bases(&file, services);
            services.extend(self.services(document).iter().map(|it| it.key.text.clone()));
            parts.push(ProjectFile { file, includes, bases });
        }
        parts
    }

    fn services(&self, document: usize) -> &[Entry] {
        self.root(document).get("services").map_or_default(tree::entries)
    }

    /// Follows the `extends` of each service of a file. Returns the services that each one inherits from, by its name.
    ///
    /// `included` names the services of included projects and of earlier files, which can be extended too. Each
    /// `extends` is also recorded as a place where Compose merges definitions.
    fn all_bases(
        &mut self,
        file: &LocatedDocument,
        included: &BTreeSet<String>,
    ) -> BTreeMap<String, Vec<ExtendedService>> {
        // Copy the entries first, because following them can add documents to `self`.
        let mut extending = Vec::new();
        for Entry { key, node } in self.services(file.document) {
            let extends = node.as_map().and_then(|it| it.entry("extends"));
            extending.extend(extends.map(|it| (key.text.clone(), it.clone())));
        }

        let mut bases = BTreeMap::new();
        for (service, extends) in extending {
            let span = extends.key.span;
            self.project.merges.push(MergePoint::Extends { service: service.clone(), span });
            bases.insert(service, self.extends_chain(extends, file.clone(), included));
        }
        bases
    }

    /// Follows one item of the `include` of `file`.
    ///
    /// The item is a path, or a mapping with `path`, `project_directory` and `env_file`. It is a project of its
    /// own, with its own directory and variables. The names of its services are added to `services`.
    fn include(
        &mut self,
        item: &Node,
        file: &LocatedDocument,
        services: &mut BTreeSet<String>,
    ) -> Vec<ProjectFile> {
        let outer = Rc::clone(&self.scopes[file.document]);
        let resolve = |it: &Node| normalize_path(&file.directory.join(value(it, &outer)));
        let paths = tree::items(item.get("path").or(Some(item)));
        let Some(first) = paths.first() else {
            self.refuse(Some(item.span()), "`include` needs a path".to_owned());
            return Vec::new();
        };

        // By default, the project's directory is that of its first file, and its env file is the `.env` there.
        let directory =
            item.get("project_directory").map_or_else(|| parent(&resolve(first)), resolve);
        let mut env_files: Vec<_> =
            tree::items(item.get("env_file")).iter().map(|it| (resolve(it), it)).collect();
        if env_files.is_empty()
            && let Some(default) = self.default_env_file(&directory)
        {
            env_files.push((default, first));
        }
        let scope = self.scope(&outer, &env_files);

        self.project.merges.push(MergePoint::Include(item.span()));
        let mut documents = Vec::new();
        for path in paths {
            // `has_room` limits the total number of included files, and reports it if there are too many.
            self.included += 1;
            if self.has_room(self.included, path) {
                let document = self.document(&resolve(path), path, &scope);
                documents.extend(document.map(|it| (it, Some(path.span()))));
            }
        }

        // Start with an empty set, so that its `extends` cannot find the services of the including project.
        let mut included_services = BTreeSet::new();
        let parts = self.follow_documents(documents, &directory, &mut included_services);
        services.append(&mut included_services);
        parts
    }

    /// Returns the `.env` of an included project. Notes if it is absent, but may exist elsewhere.
    fn default_env_file(&mut self, directory: &Path) -> Option<PathBuf> {
        let path = directory.join(".env");
        if self.request.root.is_some_and(|it| !path.starts_with(it)) {
            return None;
        }

        if self.request.disk.size(&path).is_err() {
            self.project.lacks_variables |= self.request.disk.is_ignored(&path);
            return None;
        }
        Some(path)
    }

    /// Returns the variables of a project that `include` brings in: those of the including project (`outer`), and those
    /// of its own `env_files`. Each file comes with the node that names it.
    fn scope(
        &mut self,
        outer: &Rc<ComposeVariables>,
        env_files: &[(PathBuf, &Node)],
    ) -> Rc<ComposeVariables> {
        let environment = self.request.environment;
        // An env file overrides neither an outer variable nor one that is set at deploy time.
        let is_set =
            |name: &str| outer.contains_key(name) || environment.given().names.contains(name);
        let mut scope = Rc::clone(outer);
        for (path, written) in env_files {
            let Some(source) = self.read(path, written) else { continue };
            let own = Rc::make_mut(&mut scope);
            let deploy_may_set_others = environment.unknown().variables;
            if let Err(reason) =
                variables::assign(self.sources, source, own, &is_set, deploy_may_set_others)
            {
                self.give_up(reason);
            }
        }
        // If nothing was added, return the same `Rc`: `load` compares pointers to see whether any project has variables
        // of its own.
        if scope == *outer { Rc::clone(outer) } else { scope }
    }

    /// Follows the `extends` of a service in `file`, and returns the services that it inherits from, the nearest first.
    /// If `web` extends `app`, and that extends `base`, these are `app` and `base`.
    ///
    /// `included` names the services of included projects and of earlier files. A missing base is reported, and ends
    /// the chain. A chain of `MAX_EXTENDS` is reported as a cycle.
    fn extends_chain(
        &mut self,
        mut extends: Entry,
        mut file: LocatedDocument,
        included: &BTreeSet<String>,
    ) -> Vec<ExtendedService> {
        let mut bases = Vec::new();
        let scope = Rc::clone(&self.scopes[file.document]);

        while bases.len() < MAX_EXTENDS {
            let file_node = extends.node.get("file");
            if let Some(written) = file_node {
                let path = normalize_path(&file.directory.join(value(written, &scope)));
                let Some(document) = self.document(&path, written, &scope) else { return bases };
                file = LocatedDocument { document, directory: parent(&path) };
            }

            let written = extends.node.get("service").unwrap_or(&extends.node);
            let name = value(written, &scope);
            let services = self.root(file.document).get("services");
            let Some(service) = services.and_then(|it| it.get(&name)) else {
                // Without `file`, the base can also be a service of an included project or an earlier file.
                if file_node.is_none() && included.contains(&name) {
                    bases.push(ExtendedService { name, file: None });
                } else {
                    self.report_missing_base(&name, written, &file);
                }
                return bases;
            };

            let next = service.as_map().and_then(|it| it.entry("extends")).cloned();
            bases.push(ExtendedService { name, file: Some(file.clone()) });
            let Some(next) = next else { return bases };
            extends = next;
        }

        self.refuse(Some(extends.key.span), "`extends` has a cycle".to_owned());
        bases
    }

    /// Records that `file` lacks the service to extend. A variable or broken YAML leaves a doubt.
    fn report_missing_base(&mut self, name: &str, written: &Node, file: &LocatedDocument) {
        let (source, document) = &self.project.documents[file.document];
        let is_certain = document.errors.is_empty()
            && document.guessed.is_empty()
            && written.as_text() == Some(name);

        let file = &self.sources.get(*source).name;
        let message = format!("{file} has no service `{name}` to extend");
        if is_certain {
            self.refuse(Some(written.span()), message);
        } else {
            self.give_up(InvalidProject::at(written.span(), message));
        }
    }
}

/// Returns the present value of a scalar.
fn value(node: &Node, variables: &ComposeVariables) -> String {
    template::value(&tree::scalar_text(node).unwrap_or_default(), variables)
}

fn parent(path: &Path) -> PathBuf {
    path.parent().unwrap_or(path).to_owned()
}
