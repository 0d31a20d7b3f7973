//! Finds the files of a project, and merges them into one tree whose paths start at the stack file.

use std::collections::BTreeMap;
use std::path::{Path, PathBuf};
use std::rc::Rc;

use swarm_plan_core::source::{SourceId, Span, clean};
use swarm_plan_core::yaml::{self, Entry, Node, Value};

use crate::deployers::compose::convert::converter::{Converter, Topic, relative};
use crate::deployers::compose::convert::{Invalid, nodes};
use crate::deployers::compose::files::{MAX_EXTENDS, MAX_FILES, resolve_devices};
use crate::deployers::compose::merge::Merger;
use crate::deployers::compose::template;
use crate::deployers::compose::variables::fields;
use crate::deployers::compose::{DEFAULT_FILES, OVERRIDE_FILES, project_name};
use crate::deployers::tree;

const SECTIONS: [&str; 5] = ["services", "networks", "volumes", "configs", "secrets"];

const OWN_VARIABLES: Topic = (
    "an included file has its own variables, but a stack has only one set",
    "rename the variables that need different values",
);

/// A parsed Compose file.
pub(super) struct File {
    pub(super) source: SourceId,
    pub(super) root: Node,
}

/// A file to merge, and the place that names it.
type Named = (PathBuf, Option<Span>);

#[derive(Default)]
struct Progress {
    parsed: BTreeMap<PathBuf, Rc<File>>,
    /// The files whose includes are being read.
    open: Vec<PathBuf>,
    merged: usize,
}

impl Converter<'_, '_> {
    /// Returns the first file, and the tree of the whole project.
    pub(super) fn read_project(&mut self) -> Result<(Rc<File>, Node), Invalid> {
        let paths = self.find_files()?;
        self.project_directory = directory_of(&paths[0]);
        let mut progress = Progress::default();
        let first = self.parse(&(paths[0].clone(), None), &mut progress)?;
        let files: Vec<Named> = paths.into_iter().map(|it| (it, None)).collect();
        let mut name = String::new();
        for file in &files {
            if let Some(written) = self.parse(file, &mut progress)?.root.get("name") {
                name = self.value(Some(written));
            }
        }
        let directory = self.project_directory.clone();
        let candidates = [
            self.expand("${COMPOSE_PROJECT_NAME}"),
            name,
            directory.file_name().unwrap_or_default().to_string_lossy().into_owned(),
        ];
        let name = candidates.iter().map(|it| project_name(it)).find(|it| !it.is_empty());
        self.name = name.unwrap_or_else(|| "stack".to_owned());
        self.request.variables.insert(template::PROJECT.to_owned(), self.name.clone());
        let mut root = self.merge_files(&files, &directory, &mut progress)?;
        self.enter(&[]);
        for (key, why) in [
            ("name", "`name` becomes the name of the stack"),
            ("version", "`version` is removed, because it limits the keys that Docker accepts"),
        ] {
            if let Some(entry) = tree::remove(&mut root, key) {
                self.translated(key, entry.key.span, why);
            }
        }
        Ok((first, root))
    }

    /// Returns the Compose files, at least one, and reads the variables of the project.
    fn find_files(&mut self) -> Result<Vec<PathBuf>, Invalid> {
        let here = self.request.directory.clone();
        let mut files = self.request.files.clone();
        for path in self.request.env_files.clone() {
            self.read_variables(&path, None)?;
        }
        if files.is_empty() {
            self.read_dotenv(&here)?;
            let listed = self.expand("${COMPOSE_FILE}");
            let listed = std::env::split_paths(&listed).filter(|it| !it.as_os_str().is_empty());
            files = listed.map(|it| clean(&here.join(it))).collect();
        }
        if files.is_empty() {
            let candidates =
                here.ancestors().flat_map(|it| DEFAULT_FILES.map(|name| it.join(name)));
            let main =
                candidates.into_iter().find(|it| self.exists(it)).ok_or_else(|| Invalid {
                    span: None,
                    message: "there is no compose.yaml or docker-compose.yml here; name the file"
                        .into(),
                })?;
            let overrides = OVERRIDE_FILES.map(|it| main.with_file_name(it));
            files.push(main);
            files.extend(overrides.into_iter().find(|it| self.exists(it)));
        }
        self.read_dotenv(&directory_of(&files[0]))?;
        Ok(files)
    }

    fn read_dotenv(&mut self, directory: &Path) -> Result<(), Invalid> {
        let path = directory.join(".env");
        if self.request.env_files.is_empty() && self.exists(&path) {
            self.read_variables(&path, None)?;
        }
        Ok(())
    }

    /// Adds the variables of a file. Those that are set stay, unless `--env-file` names both files.
    fn read_variables(&mut self, path: &Path, named_at: Option<Span>) -> Result<(), Invalid> {
        if self.dotenv.iter().any(|it| it == path) {
            return Ok(());
        }
        let mut replaceable = Vec::new();
        if self.request.env_files.iter().any(|it| it == path) {
            replaceable.clone_from(&self.from_files);
        }
        let source = self.read(path, named_at)?;
        for line in self.lines(source)? {
            let Some(text) = &line.text else { continue };
            let value = self.checked_value(text, line.span)?;
            if replaceable.contains(&line.name) || !self.request.variables.contains_key(&line.name)
            {
                self.request.variables.insert(line.name.clone(), value);
                self.from_files.push(line.name.clone());
                replaceable.push(line.name);
            }
        }
        self.dotenv.push(path.to_owned());
        Ok(())
    }

    fn parse(&mut self, (path, at): &Named, progress: &mut Progress) -> Result<Rc<File>, Invalid> {
        if let Some(known) = progress.parsed.get(path) {
            return Ok(Rc::clone(known));
        }
        let source = self.read(path, *at)?;
        let document = yaml::parse(source, &self.sources.get(source).text);
        if let Some(error) = document.errors.first() {
            let message = if error.repeats_value { "invalid YAML" } else { &error.message };
            return Err(Invalid::at(error.span, message));
        }
        if let Some(duplicate) = document.duplicates.first() {
            return Err(Invalid::at(duplicate.again, format!("`{}` is set twice", duplicate.key)));
        }
        if let Some(span) = document.second_document {
            return Err(Invalid::at(span, "move this second document to a file, and name both"));
        }
        let mut root = document.root;
        // Compose accepts an empty override.
        if root.is_null() && !progress.parsed.is_empty() {
            root = nodes::mapping([], Span::new(source, 0, 0));
        }
        if root.as_map().is_none() {
            let start = Span::new(source, 0, 0);
            return Err(Invalid::at(start, "a Compose file must be a mapping with `services`"));
        }
        let sections = SECTIONS.iter().filter_map(|it| root.get(it));
        for node in sections.flat_map(|it| tree::entries(it).iter().map(|it| &it.node).chain([it]))
        {
            let is_reset = || node.as_text() == Some("null");
            if !node.is_null() && node.as_map().is_none() && !is_reset() {
                return Err(Invalid::at(node.span(), "this must be a mapping"));
            }
        }
        self.compose_files.push(source);
        let file = Rc::new(File { source, root });
        progress.parsed.insert(path.clone(), Rc::clone(&file));
        Ok(file)
    }

    /// Merges files whose relative paths start at `directory`.
    fn merge_files(
        &mut self,
        files: &[Named],
        directory: &Path,
        progress: &mut Progress,
    ) -> Result<Node, Invalid> {
        let mut merged = nodes::mapping([], Span::default());
        for (index, named) in files.iter().enumerate() {
            let invalid = |message: String| Invalid { span: named.1, message };
            if let Some(at) = progress.open.iter().position(|it| *it == named.0) {
                let cycle = progress.open[at..].iter().chain([&named.0]).map(|it| self.shown(it));
                let cycle = cycle.collect::<Vec<_>>().join(" includes ");
                return Err(invalid(format!("`include` has a cycle: {cycle}")));
            }
            progress.merged += 1;
            if progress.merged > MAX_FILES {
                return Err(invalid(format!("the project has more than {MAX_FILES} files")));
            }
            let file = self.parse(named, progress)?;
            let mut root = file.root.clone();
            if index == 0 {
                merged.place = root.place;
            } else {
                self.enter(&[]);
                self.translated("", Span::new(file.source, 0, 0), "this file is merged in");
            }
            progress.open.push(named.0.clone());
            let include = tree::remove(&mut root, "include").map(|it| it.node);
            for item in nodes::items(include.as_ref()) {
                let included = self.include(item, directory, progress)?;
                Merger { sources: self.sources }.merge("", &mut merged, included);
            }
            progress.open.pop();
            resolve_devices(&mut root, directory);
            self.flatten(&mut root, &file, &merged, directory, progress)?;
            Merger { sources: self.sources }.merge("", &mut merged, root);
        }
        Ok(merged)
    }

    /// Returns the objects of one item of `include`.
    fn include(
        &mut self,
        item: &Node,
        directory: &Path,
        progress: &mut Progress,
    ) -> Result<Node, Invalid> {
        let named = |it: &Node| (clean(&directory.join(self.value(Some(it)))), Some(it.span()));
        let files: Vec<Named> =
            nodes::items(item.get("path").or(Some(item))).iter().map(named).collect();
        let Some(first) = files.first() else {
            return Err(Invalid::at(item.span(), "`include` needs a path"));
        };
        let own =
            item.get("project_directory").map_or_else(|| directory_of(&first.0), |it| named(it).0);
        let mut env_files: Vec<Named> =
            nodes::items(item.get("env_file")).iter().map(named).collect();
        if env_files.is_empty() && self.exists(&own.join(".env")) {
            env_files.push((own.join(".env"), None));
        }
        self.enter(&[]);
        env_files.retain(|it| !self.dotenv.contains(&it.0));
        for (path, at) in env_files.iter().rev() {
            self.read_variables(path, *at)?;
            self.decide("include", item.span(), &self.shown(path), OWN_VARIABLES);
        }
        self.translated("include", item.span(), "the included objects are copied in");
        let mut root = self.merge_files(&files, &own, progress)?;
        tree::retain(&mut root, |it| {
            !matches!(&*it.key.text, "name" | "version") && !it.key.text.starts_with("x-")
        });
        Ok(root)
    }

    /// Rebases the paths of a file, and puts the services that each service extends before it.
    fn flatten(
        &mut self,
        root: &mut Node,
        file: &Rc<File>,
        included: &Node,
        directory: &Path,
        progress: &mut Progress,
    ) -> Result<(), Invalid> {
        for section in ["configs", "secrets"] {
            for object in tree::get_mut(root, &[section]).into_iter().flat_map(tree::entries_mut) {
                if let Some(path) = tree::get_mut(&mut object.node, &["file"]) {
                    self.rebase(path, directory);
                }
            }
        }
        let Some(Value::Map(services)) = tree::get_mut(root, &["services"]).map(|it| &mut it.value)
        else {
            return Ok(());
        };
        for Entry { key, node } in std::mem::take(&mut services.entries) {
            self.enter(&["services", &key.text]);
            let mut chain =
                self.lineage(node, Rc::clone(file), included, directory.to_owned(), progress)?;
            // Entries with the same key are merged in order. Only the last has the tag of the service.
            while let Some(node) = chain.pop() {
                let span = if chain.is_empty() { key.span } else { key.span.part(0, 0) };
                services.entries.push(Entry { key: yaml::Key { span, ..key.clone() }, node });
            }
        }
        Ok(())
    }

    /// Returns a service, followed by those that it extends.
    fn lineage(
        &mut self,
        mut service: Node,
        mut file: Rc<File>,
        included: &Node,
        mut directory: PathBuf,
        progress: &mut Progress,
    ) -> Result<Vec<Node>, Invalid> {
        let mut chain = Vec::new();
        loop {
            let extends = tree::remove(&mut service, "extends");
            self.rebase_service(&mut service, &directory);
            chain.push(service);
            let Some(Entry { key, node }) = extends else { return Ok(chain) };
            if chain.len() > 4 * MAX_EXTENDS {
                return Err(Invalid::at(key.span, "`extends` has a cycle"));
            } else if chain.len() == 1 {
                self.translated("extends", key.span, "the extended service is merged in");
            }
            if let Some(written) = node.get("file") {
                let path = clean(&directory.join(self.value(Some(written))));
                directory = directory_of(&path);
                file = self.parse(&(path, Some(written.span())), progress)?;
            }
            let written = node.get("service").unwrap_or(&node);
            let name = self.value(Some(written));
            let own = nodes::get(&file.root, &["services", &name]);
            if let (None, None, Some(base)) =
                (own, node.get("file"), nodes::get(included, &["services", &name]))
            {
                chain.push(base.clone());
                return Ok(chain);
            }
            service = own.cloned().ok_or_else(|| {
                let file = &self.sources.get(file.source).name;
                Invalid::at(written.span(), format!("{file} has no service `{name}` to extend"))
            })?;
        }
    }

    fn rebase_service(&self, service: &mut Node, directory: &Path) {
        for key in ["env_file", "label_file"] {
            if let Some(single) = tree::get_mut(service, &[key]) {
                self.rebase(single, directory);
            }
            for item in tree::items_mut(service, key) {
                match tree::get_mut(item, &["path"]) {
                    Some(path) => self.rebase(path, directory),
                    None => self.rebase(item, directory),
                }
            }
        }
        for mount in tree::items_mut(service, "volumes") {
            let is_bind = self.value(mount.get("type")) == "bind";
            if let Some(source) = tree::get_mut(mount, &["source"]).filter(|_| is_bind) {
                self.rebase(source, directory);
            } else if mount.as_text().is_some_and(|it| fields(it).len() > 1)
                && self.value(Some(mount)).starts_with('.')
            {
                self.rebase(mount, directory);
            }
        }
    }

    /// Makes a path that starts at `directory` start at the stack file.
    fn rebase(&self, node: &mut Node, directory: &Path) {
        let (way, value) = (relative(directory, self.base()), self.value(Some(node)));
        let is_relative = !value.is_empty() && !swarm_plan_core::value::path::is_absolute(&value);
        if let Some(path) = node.as_text().filter(|_| is_relative && !value.starts_with('~'))
            && !way.is_empty()
        {
            let start = if way.starts_with("..") { "" } else { "./" };
            let path =
                format!("{start}{}/{}", template::escape(&way), path.trim_start_matches("./"));
            tree::set_text(node, path);
        }
    }
}

fn directory_of(path: &Path) -> PathBuf {
    path.parent().unwrap_or(path).to_owned()
}
