//! Searches a stack's files for secrets in plain text. Values shared through an alias or a merge
//! key are reported once, at their anchor.
//!
//! Start with [`find`], which passes each text to the detectors in `crate::secret`. `replaced` and
//! `references` then remove false alarms, and `samples` lowers some. `deploy_env_files` searches the env files of the
//! deploy, and `secret_file` the files of Docker secrets. `script_readers` finds the scripts that need a password.

mod deploy_env_files;
mod references;
mod replaced;
mod samples;
pub mod script_readers;
pub mod secret_file;

use std::collections::BTreeSet;
use std::path::Path;

use indexmap::IndexSet;

use crate::memo::Memo;
use crate::secret::{self, Context, Leak, LeakKind, Text, find_in_words};
use crate::source::{Files, SourceId, SourceMapping, Sources, Span, ValueLocation, decode_lossy};
use crate::stack::model::is_true;
use crate::stack::search::Search;
use crate::stack::{File, Stack, substitution_markers};
use crate::yaml::{Document, Entry, Node, RepeatedKeys, Value};

pub use deploy_env_files::in_loaded_file;
pub(super) use references::stray_names;

/// The maximum nesting depth that is searched.
const DEPTH: usize = 64;

/// A secret in plain text, and its location in the stack.
#[derive(Clone, Debug)]
pub struct Exposure {
    pub section: Section,
    /// The service that contains the secret, if any.
    pub service: Option<String>,
    /// The span of the secret, or of the whole value if escapes hide its exact position.
    pub span: Span,
    pub leak: Leak,
}

impl Exposure {
    /// Returns the parts of the secret that Docker reads as variables. `source` is the text of its file.
    pub fn stray_variables(&self, source: &str) -> Vec<Span> {
        let is_literal = self.leak.in_default
            || matches!(self.section, Section::Comment | Section::Config | Section::EnvFile);
        let range = if is_literal { 0..0 } else { self.span.range() };
        let found = secret::stray_variables(source, range);
        found.map(|it| Span::new(self.span.source, it.start, it.end)).collect()
    }
}

/// Whether the format of the value alone shows that it is a secret.
fn has_shape(leak: &Leak) -> bool {
    matches!(leak.kind, LeakKind::Token { .. } | LeakKind::Hash { .. } | LeakKind::PrivateKey)
}

/// The part of a stack that a text belongs to.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Section {
    Environment,
    /// `command` and `entrypoint`.
    Command,
    Healthcheck,
    Label,
    BuildArg,
    /// Options of a log, volume or network driver.
    DriverOption,
    /// The content of a config, inline or in its own file.
    Config,
    EnvFile,
    /// A value under an `x-` extension key, which services can use through an alias.
    Extension,
    Comment,
    /// Anywhere else.
    Other,
}

impl Section {
    fn context(self) -> Context {
        match self {
            Self::Environment | Self::Extension => Context::Environment,
            Self::Command => Context::Command,
            Self::Healthcheck => Context::Healthcheck,
            Self::Label => Context::Label,
            Self::BuildArg => Context::BuildArg,
            Self::DriverOption => Context::Option,
            Self::Config => Context::Config,
            Self::EnvFile => Context::EnvFile,
            Self::Comment | Self::Other => Context::Other,
        }
    }
}

/// The maximum size of a config that is searched, in bytes. Swarm refuses larger ones.
const LARGEST_CONFIG: u64 = 1_024_000;

/// Returns the exposed secrets in the stack files, env files and config files. Config files with a
/// secret are added to `sources`.
pub fn find(stack: &Stack, sources: &mut Sources, disk: &dyn Files) -> Vec<Exposure> {
    let mut found = Vec::new();
    for file in &stack.files {
        let mut of_file = in_stack_file(file, sources, stack);
        // If the deploy joins the files, an alias can lead to a secret in an earlier file. Drop it if it was already
        // found there, that is, if a match ends at the same place.
        of_file.retain(|new| {
            let is_same = |it: &Exposure| end_of(it) == end_of(new);
            new.span.source == file.source || !found.iter().any(is_same)
        });
        found.append(&mut of_file);
    }
    for &file in &stack.env_files {
        found.extend(in_file(file, &sources.get(file).text, Section::EnvFile));
    }
    let scripts = search_configs(stack, sources, disk, &mut found);

    // Drop the false alarms: values that the deploy or a start script replaces, and values that only refer to
    // something, such as the name of a Docker secret.
    replaced::remove(&mut found, stack, sources, &scripts);
    references::remove(&mut found, stack, sources, disk);
    // A default password that only repeats a user's name is less severe.
    samples::lower(&mut found, stack, sources);
    found.extend(deploy_env_files::in_dotenv_files(stack, sources, disk));
    found
}

/// Returns the secrets in one `file` of a stack. A value that another replaces is missing from the tree, but anyone can
/// still read it in the text.
fn in_stack_file(file: &File, sources: &Sources, stack: &Stack) -> Vec<Exposure> {
    let text = &sources.get(file.source).text;
    let anchor_may_win = stack.client.accepts_repeated_keys() && !file.document.anchors.is_empty();
    let mut found = in_document_among(&file.document, &|it| sources.get(it).text.as_str());
    if anchor_may_win || !file.document.duplicates.is_empty() {
        let marks = &stack.unknown.substitution_markers;
        let whole =
            substitution_markers::parse_with(file.source, text, marks, RepeatedKeys::AllKept);
        let known: BTreeSet<_> = found.iter().map(|it| it.span).collect();
        found.extend(in_document(&whole, text).into_iter().filter(|it| !known.contains(&it.span)));
    }
    found
}

/// Adds the secrets in the files of configs to `found`.
///
/// Returns the contents of the configs that run `sed`. Such a startup script may replace what looks like a
/// password in another config, which `replaced::remove` checks.
fn search_configs(
    stack: &Stack,
    sources: &mut Sources,
    disk: &dyn Files,
    found: &mut Vec<Exposure>,
) -> Vec<String> {
    let created = stack.configs.iter().filter(|it| !is_true(&it.external));
    let files: IndexSet<_> =
        created.filter_map(|it| it.file.as_ref()).map(|it| &it.value).collect();

    let mut sed_scripts = Vec::new();
    for file in files {
        let path = Path::new(file);
        // Swarm refuses a larger config.
        if !disk.size(path).is_ok_and(|it| it <= LARGEST_CONFIG) {
            continue;
        }
        let text = disk.read(path).ok().map(|it| decode_lossy(&it));
        // A NUL shows a binary file.
        let Some(text) = text.filter(|it| !it.contains('\0')) else { continue };
        if text.contains("sed ") {
            sed_scripts.push(text.clone());
        }

        // Only a file with a secret is added to `sources`.
        let mut leaks = in_config(path, &text);
        if !leaks.is_empty() {
            let source = sources.add(file, text);
            for leak in &mut leaks {
                leak.span.source = source;
            }
            found.append(&mut leaks);
        }
    }
    sed_scripts
}

/// Returns the exposed secrets of one stack file, whose text is `source`.
pub fn in_document(document: &Document, source: &str) -> Vec<Exposure> {
    in_document_among(document, &|_| source)
}

/// Returns the exposed secrets in the values and comments of one stack file. Its aliases can lead into other files, so
/// `text_of` returns the text of any file.
fn in_document_among<'a>(
    document: &Document,
    text_of: &'a dyn Fn(SourceId) -> &'a str,
) -> Vec<Exposure> {
    let mut walk = Walk { text_of, service: None, entrypoint: None, found: Vec::new() };
    for entry in entries(&document.root) {
        match entry.key.text.as_str() {
            "services" => walk.services(&entry.node),
            key if key.starts_with("x-") => walk.node(entry, Section::Extension, "", 0),
            _ => walk.node(entry, Section::Other, "", 0),
        }
    }

    for comment in &document.comments {
        let place = ValueLocation {
            written: SourceMapping::verbatim(comment.span.start()),
            ..ValueLocation::at(comment.span)
        };
        walk.text(None, walk.written(comment.span), Origin::whole(place), Section::Comment);
    }

    // A secret that is found at its anchor is not repeated for each alias. Sometimes only an alias reveals it, as in
    // `DB_PASSWORD: *word`, and the first such match stays.
    let mut seen = BTreeSet::new();
    walk.found.retain(|(exposure, is_alias)| {
        let is_first = seen.insert(end_of(exposure));
        is_first || !is_alias
    });
    walk.found.into_iter().map(|(it, _)| it).collect()
}

/// Returns where a secret ends. Searches under different keys agree on that, but not always on its start.
fn end_of(exposure: &Exposure) -> (SourceId, usize) {
    (exposure.span.source, exposure.span.end())
}

/// Returns the exposed secrets of an env file or a config file.
pub fn in_file(source: SourceId, text: &str, section: Section) -> Vec<Exposure> {
    // Many stacks can load one env file, and both sides of a change have the same configs.
    static FOUND: [Memo<Vec<Leak>>; 2] = [const { Memo::of_files() }; 2];
    let search = || secret::find(&Text { name: None, value: text, context: section.context() });
    let leaks = match section {
        Section::EnvFile => FOUND[0].of(text.as_bytes(), search),
        Section::Config => FOUND[1].of(text.as_bytes(), search),
        _ => search(),
    };
    exposures(leaks, source, section)
}

/// Like [`in_file`], for a configuration file or a script whose `path` is known. The spans have a dummy source ID.
pub fn in_config(path: &Path, text: &str) -> Vec<Exposure> {
    static FOUND: Memo<Vec<Leak>> = Memo::of_files();

    // The `#!` line decides if there is one.
    let has_shell_ending = path.extension().is_some_and(|it| it == "sh" || it == "bash");
    if !has_shell_ending || text.starts_with("#!") {
        return in_file(SourceId::default(), text, Section::Config);
    }
    let leaks = FOUND.of(text.as_bytes(), || secret::find_in_script(text));
    exposures(leaks, SourceId::default(), Section::Config)
}

fn exposures(leaks: Vec<Leak>, source: SourceId, section: Section) -> Vec<Exposure> {
    let exposure = |leak: Leak| Exposure {
        section,
        service: None,
        span: Span::new(source, leak.range.start, leak.range.end),
        leak,
    };
    leaks.into_iter().map(exposure).collect()
}

/// Returns the entries of a mapping, except those from merge keys and the aliases of mappings.
fn entries(node: &Node) -> impl Iterator<Item = &Entry> {
    let all = node.as_map().map_or(&[][..], |map| &map.entries);
    all.iter().filter(|entry| {
        entry.key.via.is_none() && (entry.node.place.via.is_none() || entry.node.as_map().is_none())
    })
}

/// Where a text that is searched comes from.
#[derive(Clone, Copy)]
struct Origin {
    /// The location of the YAML value.
    place: ValueLocation,
    /// The byte offset of the text in that value.
    offset: usize,
}

impl Origin {
    fn whole(place: ValueLocation) -> Self {
        Self { place, offset: 0 }
    }
}

struct Walk<'a> {
    text_of: &'a dyn Fn(SourceId) -> &'a str,
    service: Option<String>,
    /// The program that the image of the current service starts, which its `command` can omit.
    entrypoint: Option<&'static str>,
    /// Each with whether it was reached through an alias.
    found: Vec<(Exposure, bool)>,
}

impl<'a> Walk<'a> {
    fn services(&mut self, services: &Node) {
        for service in entries(services) {
            self.service = Some(service.key.text.clone());
            self.entrypoint =
                service.node.get("image").and_then(Node::as_text).and_then(secret::entrypoint_of);
            self.children(&service.node, Section::Other, &service.key.text, 0);
        }
        self.service = None;
        self.entrypoint = None;
    }

    /// Searches the value of `entry` for secrets, in the way that its key calls for. `parent` is the key of the
    /// enclosing mapping, and `section` applies unless the key starts a section of its own.
    fn node(&mut self, entry: &Entry, section: Section, parent: &str, depth: usize) {
        let key = entry.key.text.as_str();
        let node = &entry.node;
        match (parent, key) {
            (_, "environment") => self.pairs(node, Section::Environment),
            (_, "labels") => self.pairs(node, Section::Label),
            ("build", "args") => self.pairs(node, Section::BuildArg),
            (_, "driver_opts") | ("logging", "options") => self.pairs(node, Section::DriverOption),
            (_, "command" | "entrypoint") => self.search_command(node, Section::Command),
            ("healthcheck", "test") => self.search_command(node, Section::Healthcheck),
            // Take `content` for the inline text of a config, except under a top-level `x-` key.
            (_, "content") if section == Section::Other => {
                self.scalar(None, node, Section::Config);
            }
            _ if node.as_map().is_some() => self.children(node, section, key, depth),
            (_, key) => self.values(key, node, section),
        }
    }

    fn children(&mut self, node: &Node, section: Section, key: &str, depth: usize) {
        if depth < DEPTH {
            entries(node).for_each(|it| self.node(it, section, key, depth + 1));
        }
    }

    /// Searches a scalar, or a list of scalars and mappings.
    fn values(&mut self, key: &str, node: &Node, section: Section) {
        let Some(items) = node.as_list() else { return self.scalar(Some(key), node, section) };
        for item in items.iter().filter(|it| it.place.via.is_none()) {
            if item.as_map().is_some() {
                self.children(item, section, key, DEPTH / 2);
            } else if section == Section::Extension {
                self.pair(item, section);
            } else {
                self.scalar(Some(key), item, section);
            }
        }
    }

    /// Searches a mapping of names to values, or a list of `name=value`.
    fn pairs(&mut self, node: &Node, section: Section) {
        for it in entries(node) {
            self.scalar(Some(&it.key.text), &it.node, section);
        }
        for item in node.as_list().unwrap_or_default() {
            self.pair(item, section);
        }
    }

    fn pair(&mut self, item: &Node, section: Section) {
        let Some(text) = item.as_text() else { return };
        match text.split_once('=') {
            Some((name, value)) => {
                let origin = Origin { place: item.place, offset: name.len() + 1 };
                self.text(Some(name), value, origin, section);
            }
            None => self.scalar(None, item, Section::Other),
        }
    }

    /// Searches a `command`, `entrypoint` or healthcheck `test` for secrets, and records them. It can be a string or a
    /// list. `section` is `Healthcheck` for a `test`, and otherwise `Command`.
    fn search_command(&mut self, node: &Node, section: Section) {
        // Docker splits a `command` string into words itself, whereas a shell reads that of a healthcheck.
        if let (Section::Command, Value::Text(command)) = (section, &node.value) {
            return self.command_line(command, Origin::whole(node.place));
        }
        let Some(items) = node.as_list() else { return self.scalar(None, node, section) };

        // Each item is normally one word. In two forms, an item with spaces is taken for a whole command line: the only
        // item, as in `["mysql -pSECRET"]`, and any item of a healthcheck without `CMD` or `CMD-SHELL`.
        let first_word = items.first().and_then(Node::as_text).unwrap_or_default();
        let lacks_cmd_prefix = section == Section::Healthcheck && !first_word.starts_with("CMD");
        let may_have_command_lines = items.len() == 1 || lacks_cmd_prefix;

        let mut arguments = Vec::new();
        for item in items {
            let text = item.as_text().unwrap_or_default();
            if may_have_command_lines && text.contains(' ') {
                self.scalar(None, item, section);
                // An empty word keeps the indexes, without a second search of this item.
                arguments.push("");
            } else {
                arguments.push(text);
            }
        }
        self.search_arguments(items, &arguments, section);
    }

    /// Searches the `arguments` of a command in list form for secrets, and records them. `items` has the YAML node of
    /// each. They are searched together, because one can give the next its meaning, as in `[--requirepass, hunter2]`.
    fn search_arguments(&mut self, items: &[Node], arguments: &[&str], section: Section) {
        // A `command` can omit the program that its image starts, so that is put in front if it is known. For the
        // `nats` image, it shows that `--auth` takes a token.
        let mut words: Vec<&str> = Vec::new();
        if let Some(program) = self.entrypoint {
            words.push(program);
        }
        let first_item = words.len();
        words.extend_from_slice(arguments);

        let mut search = Search::default();
        let mut searched_index = 0;
        for (word_index, leak) in find_in_words(&words) {
            // `search` locates the leaks of one item in the source, so it starts afresh for the next item.
            if word_index != searched_index {
                searched_index = word_index;
                search = Search::default();
            }
            let origin = Origin::whole(items[word_index - first_item].place);
            self.add(words[word_index], origin, section, leak, &mut search);
        }
    }

    /// Searches a `command` or `entrypoint` that is one string for secrets, and records them.
    fn command_line(&mut self, command: &str, origin: Origin) {
        // A `command` can omit the program that its image starts, which shows what the options mean: for `nats`,
        // `--auth` takes a token. Search with that program in front, with the lines joined, and without comments.
        let program = self.entrypoint.map_or_default(|it| format!("{it} "));
        let line = program.clone() + &secret::with_joined_lines(command);
        let mut leaks = secret::find(&Text { name: None, value: &line, context: Context::Command });
        // Make the offsets relative to `command` again.
        for Leak { range, .. } in &mut leaks {
            *range = range.start.saturating_sub(program.len())..range.end - program.len();
        }

        // Some secrets only show while the line breaks are there, such as a token in a comment.
        if command.contains('\n') {
            let mut by_line =
                secret::find(&Text { name: None, value: command, context: Context::Command });
            let overlap =
                |a: &Leak, b: &Leak| a.range.start < b.range.end && b.range.start < a.range.end;
            by_line.retain(|leak| !leaks.iter().any(|it| overlap(it, leak)));
            leaks.extend(by_line);
            leaks.sort_by_key(|it| it.range.start);
        }

        let mut search = Search::default();
        for leak in leaks {
            self.add(command, origin, Section::Command, leak, &mut search);
        }
    }

    fn scalar(&mut self, name: Option<&str>, node: &Node, section: Section) {
        match &node.value {
            Value::Null | Value::Bool(_) | Value::List(_) | Value::Map(_) => {}
            Value::Text(text) => self.text(name, text, Origin::whole(node.place), section),
            // Search numbers and timestamps as they are written in the source.
            _ => {
                let start = node.span().start();
                let place = ValueLocation { written: SourceMapping::verbatim(start), ..node.place };
                self.text(name, self.written(node.span()), Origin::whole(place), section);
            }
        }
    }

    /// Searches `text`, which is the value of the setting `name`.
    fn text(&mut self, name: Option<&str>, text: &str, origin: Origin, section: Section) {
        let mut search = Search::default();
        for leak in secret::find(&Text { name, value: text, context: section.context() }) {
            self.add(text, origin, section, leak, &mut search);
        }
    }

    /// Records a `leak` that was found in `text`, with its span in the stack file. `origin` says which YAML value has
    /// the text, and `search` is shared by the leaks of that text.
    fn add(
        &mut self,
        text: &str,
        origin: Origin,
        section: Section,
        leak: Leak,
        search: &mut Search,
    ) {
        // In a comment, only what has the format of a token, hash or private key counts. `# DB_PASSWORD=abc` doesn't.
        if section == Section::Comment && !has_shape(&leak) {
            return;
        }

        let Origin { place, offset } = origin;
        let span = if let SourceMapping::Verbatim(_) = place.written {
            place.part(offset + leak.range.start, offset + leak.range.end)
        } else {
            // Escapes or folded lines may have shifted the offsets, so look for the secret in the source text. If it is
            // not found, point at the whole value.
            let found = search.next(text, &leak.range, self.written(place.span));
            found.map_or(place.span, |it| place.span.part(it.start, it.end))
        };

        let service = self.service.clone();
        let is_through_alias = place.via.is_some();
        self.found.push((Exposure { section, service, span, leak }, is_through_alias));
    }

    fn written(&self, span: Span) -> &'a str {
        (self.text_of)(span.source).get(span.range()).unwrap_or_default()
    }
}

#[cfg(test)]
mod tests {
    use super::{Section, in_document};
    use crate::source::SourceId;
    use crate::yaml::parse;

    /// Returns the section and the source text of each leak.
    fn leaks(text: &str) -> Vec<(Section, &str)> {
        let document = parse(SourceId::default(), text);
        let found = in_document(&document, text);
        found.iter().map(|it| (it.section, &text[it.span.range()])).collect()
    }

    #[test]
    fn finds_leaks_in_each_section() {
        for (text, section) in [
            ("services: {a: {environment: {DB_PASSWORD: word17x}}}", Section::Environment),
            ("services: {a: {environment: ['DB_PASSWORD=word17x']}}", Section::Environment),
            ("services: {a: {command: redis-server --requirepass word17x}}", Section::Command),
            ("services: {a: {entrypoint: [a, --token, word17x]}}", Section::Command),
            (
                "services: {a: {healthcheck: {test: [CMD, redis-cli, -a, word17x]}}}",
                Section::Healthcheck,
            ),
            (
                "services: {a: {healthcheck: {test: [redis-cli -a word17x ping]}}}",
                Section::Healthcheck,
            ),
            ("services: {a: {deploy: {labels: [a.password=word17x]}}}", Section::Label),
            ("services: {a: {build: {args: {NPM_TOKEN: word17x}}}}", Section::BuildArg),
            ("services: {a: {logging: {options: {a-token: word17x}}}}", Section::DriverOption),
            ("volumes: {a: {driver_opts: {o: 'u=a,password=word17x'}}}", Section::DriverOption),
            ("configs: {a: {content: 'password: word17x'}}", Section::Config),
            ("x-env: &e {DB_PASSWORD: word17x}", Section::Extension),
            ("x-env: [DB_PASSWORD=word17x]", Section::Extension),
            ("x-a: {environment: {DB_PASSWORD: word17x}}", Section::Environment),
        ] {
            assert_eq!(leaks(text), [(section, "word17x")], "{text}");
        }
        assert_eq!(
            leaks("services: {a: {environment: {PASSWORD: 12345678}}}"),
            [(Section::Environment, "12345678")]
        );
    }

    #[test]
    fn encoded_values_are_searched_for_the_leak() {
        for text in [
            "configs:\n  a:\n    content: |\n      user: a\n      password: word17x\n",
            "services:\n  a:\n    environment:\n      - \"A=x\\npassword: word17x\"\n",
            "services:\n  a:\n    environment:\n      DB_PASSWORD: >-\n        word17x\n",
        ] {
            assert_eq!(
                leaks(text).iter().map(|(_, secret)| *secret).collect::<Vec<_>>(),
                ["word17x"],
                "{text}"
            );
        }
    }

    #[test]
    fn aliased_values_are_reported_once_at_the_anchor() {
        let text = "
x-env: &env
  DB_PASSWORD: word17x
services:
  a: {environment: *env}
  b: {environment: {<<: *env, A: b}}
  c: {environment: &c {API_TOKEN: word18x}}
  d: {environment: *c}
";
        let expected = [(Section::Extension, "word17x"), (Section::Environment, "word18x")];
        assert_eq!(leaks(text), expected);
    }

    #[test]
    fn ignores_names_in_comments_and_declarations() {
        for text in [
            "# DB_PASSWORD=word17x\nservices: {}",
            "secrets: {db_password: {file: ./password.txt}}",
            "services: {a: {secrets: [db_password]}}",
        ] {
            assert_eq!(leaks(text), [], "{text}");
        }
        let token = format!("glpat-{}", "a1".repeat(10));
        assert_eq!(leaks(&format!("# was: {token}\n")), [(Section::Comment, token.as_str())]);
    }
}
