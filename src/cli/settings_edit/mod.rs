//! Edits `swarm-plan.toml` for `add` and `remove`. Its comments and layout stay.

pub(super) mod comments;
pub(super) mod layout;

use std::path::{Path, PathBuf};
use std::{io, iter};

use swarm_plan_core::source::Sources;
use swarm_plan_lint::masking::mask::stream;
use swarm_plan_project::deploy::{self, full_path, relativize_path};
use swarm_plan_project::repository::discovery::{NAME, is_repository, root_of};
use swarm_plan_project::repository::disk::Disk;
use toml_edit::{DocumentMut, Item, TableLike, Value};

use crate::cli::error::{Error, path_for_display};
use crate::cli::project::OpenProjects;
use crate::cli::terminal::Terminal;
use crate::cli::write;
use crate::output::escape_control_chars;
use crate::review::mask::hidden_in_settings;
use crate::review::text::wrap_to;

/// A settings file that is being edited.
#[derive(Clone)]
pub(super) struct SettingsDocument {
    /// The absolute path of the file.
    path: PathBuf,
    /// Its text on the disk, or `None` if it does not exist yet.
    original: Option<String>,
    pub toml: DocumentMut,
}

impl SettingsDocument {
    /// Opens the settings that apply to an absolute `directory`, or else new ones in the root of its repository.
    pub(super) fn applying_to(
        directory: &Path,
        projects: &mut OpenProjects,
    ) -> Result<Self, Error> {
        if let Some(settings) = projects.settings(directory)? {
            return Self::open(settings.path.clone());
        }

        let root = root_of(directory, &Disk);
        let is_below_here = !is_repository(&root, &Disk) && root.starts_with(&projects.current_dir);
        Self::open(if is_below_here { projects.current_dir.join(NAME) } else { root.join(NAME) })
    }

    /// Opens the file at an absolute `path`, which need not exist.
    pub(super) fn open(path: PathBuf) -> Result<Self, Error> {
        let original = if path.exists() { Some(deploy::read_text(&path)?) } else { None };
        let text = original.as_deref().unwrap_or_default();
        let parsed = text.replace("\r\n", "\n").parse();

        let document = Self { path, original, toml: DocumentMut::new() };
        let toml = parsed.map_err(|_| document.cannot_edit())?;
        Ok(Self { toml, ..document })
    }

    /// Returns the absolute directory in which the paths of the settings start.
    pub(super) fn folder(&self) -> &Path {
        self.path.parent().unwrap_or(&self.path)
    }

    /// Returns the path of the file for a message.
    pub(super) fn shown_path(&self) -> String {
        path_for_display(&relativize_path(self.path.clone()))
    }

    /// Returns a path as the settings write it: from their directory, with `/`.
    pub(super) fn written_path(&self, path: &Path) -> String {
        let path = full_path(path);
        let common = path.iter().zip(self.folder()).take_while(|(one, other)| one == other).count();
        let up = iter::repeat_n("..".into(), self.folder().iter().count() - common);
        let parts: Vec<_> =
            up.chain(path.iter().skip(common).map(|it| it.to_string_lossy())).collect();
        parts.join("/")
    }

    /// Returns the entries of `stacks`, whether they are written as `[[stacks]]` or as an inline array.
    pub(super) fn entries(&self) -> impl Iterator<Item = &dyn TableLike> {
        (0..usize::MAX).map_while(|index| self.toml.get("stacks")?.get(index)?.as_table_like())
    }

    /// Adds an empty entry at the end of `stacks`, and returns its index.
    pub(super) fn append_entry(&mut self) -> Result<usize, Error> {
        let index = self.entries().count();
        layout::append_entry(&mut self.toml).ok_or_else(|| self.cannot_edit())?;
        Ok(index)
    }

    /// Removes an entry, and returns it as TOML.
    pub(super) fn remove_entry(&mut self, index: usize) -> Result<String, Error> {
        layout::remove_entry(&mut self.toml, index).ok_or_else(|| self.cannot_edit())
    }

    /// Adds `items` to the top-level list `key` of the settings, such as `exclude`, and returns those that were not yet
    /// in it. If the list does not exist, it is created, with the `comment` above it.
    pub(super) fn extend_list(
        &mut self,
        key: &str,
        mut items: Vec<String>,
        comment: &str,
    ) -> Vec<String> {
        let known = self.toml.get(key).and_then(Item::as_value).map_or_default(texts);
        items.retain(|it| !known.contains(&it.as_str()));
        if items.is_empty() {
            return items;
        }

        if let Some(list) = self.toml.get_mut(key).and_then(Item::as_value_mut) {
            layout::extend_list(list, &items);
        } else {
            let mut list = layout::wrapped(items.iter().collect());
            // In a file that has only tables, the list goes directly above the first one, so add a blank line.
            if !self.toml.is_empty() && !self.toml.iter().any(|(_, it)| it.is_value()) {
                list.decor_mut().set_suffix("\n");
            }
            self.toml.insert(key, list.into());
            if let Some(mut key) = self.toml.key_mut(key) {
                key.leaf_decor_mut().set_prefix(comment);
            }
        }
        items
    }

    /// Returns the whole file, with the line breaks of the original.
    pub(super) fn text(&self) -> String {
        let original = self.original.as_deref().unwrap_or_default();
        let text = self.toml.to_string();
        if original.contains("\r\n") { text.replace('\n', "\r\n") } else { text }
    }

    /// Writes the file atomically. Fails if another process has changed it.
    pub(super) fn save(&self) -> Result<(), Error> {
        let (path, text) = (&self.path, self.text());
        match &self.original {
            Some(old) => write::check_inside(path).and_then(|()| write::replace(path, old, &text)),
            None => write::create(path, &text),
        }
        .map_err(|source| self.cannot_write(source))
    }

    fn cannot_edit(&self) -> Error {
        self.cannot_write(io::Error::other("its list of stacks cannot be edited"))
    }

    fn cannot_write(&self, source: io::Error) -> Error {
        Error::Create { path: relativize_path(self.path.clone()), source }
    }
}

/// Returns a string, or the strings of a list.
pub(super) fn texts(value: &Value) -> Vec<&str> {
    let items = value.as_array().into_iter().flatten();
    items.chain([value]).filter_map(Value::as_str).collect()
}

/// Prints a part of the settings below a `heading`. Passwords, as among the `variables` of an entry, are masked.
pub(super) fn print_excerpt(
    heading: &str,
    toml: &str,
    terminal: &mut Terminal,
) -> Result<(), Error> {
    // Register the passwords with the output stream, which masks them in the text below, unless they are very short.
    let mut sources = Sources::default();
    sources.add(NAME.to_owned(), toml.to_owned());
    stream::add_located(&sources, &hidden_in_settings(toml));

    writeln!(terminal.text(), "{}:\n", escape_control_chars(heading))?;
    for line in toml.trim().lines().chain([""]) {
        writeln!(terminal.text(), "{}", format!("  {}", escape_control_chars(line)).trim_end())?;
    }
    Ok(())
}

/// Prints each sentence on its own line.
pub(super) fn print_sentences(sentences: &[String], terminal: &mut Terminal) -> Result<(), Error> {
    for sentence in sentences {
        let line = wrap_to(&escape_control_chars(sentence), 0, 0, terminal.width());
        writeln!(terminal.text(), "{line}")?;
    }
    Ok(())
}
