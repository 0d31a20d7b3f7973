//! Finds the declarations and uses of names in the files of a stack.
//!
//! Aliases and merge keys are followed as Docker follows them, so a name is found where its anchor has it.

use std::ops::Range;
use std::path::{Path, PathBuf};

use swarm_plan_core::source::SourceMapping;
use swarm_plan_core::value::keyword::MountType;
use swarm_plan_core::value::mount;
use swarm_plan_core::yaml::{Entry, Key, Node};

use crate::lsp::trees::ParsedStackFile;

/// The kind of object that a name refers to.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum SymbolCategory {
    Service,
    Network,
    Volume,
    Secret,
    Config,
    /// A YAML anchor, which is visible only in its own file.
    Anchor,
}

impl SymbolCategory {
    /// Every kind that is declared at the top level.
    pub(super) const DECLARED: [Self; 5] =
        [Self::Service, Self::Network, Self::Volume, Self::Secret, Self::Config];

    /// Returns the top-level key under which objects of this kind are declared.
    pub(super) fn section(self) -> Option<&'static str> {
        Some(match self {
            Self::Service => "services",
            Self::Network => "networks",
            Self::Volume => "volumes",
            Self::Secret => "secrets",
            Self::Config => "configs",
            Self::Anchor => return None,
        })
    }

    pub(super) fn word(self) -> &'static str {
        match self {
            Self::Service => "service",
            Self::Network => "network",
            Self::Volume => "volume",
            Self::Secret => "secret",
            Self::Config => "config",
            Self::Anchor => "anchor",
        }
    }
}

/// One occurrence of a name.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct Symbol {
    pub kind: SymbolCategory,
    pub name: String,
    pub path: PathBuf,
    /// The byte range of the name, without quotes.
    pub range: Range<usize>,
    pub is_declaration: bool,
}

/// Returns the symbol at a byte offset of a file.
pub(super) fn at(trees: &[ParsedStackFile], path: &Path, offset: usize) -> Option<Symbol> {
    let own = trees.iter().find(|it| it.path == path)?;
    let found = of(own).into_iter().filter(|it| it.range.start <= offset && offset <= it.range.end);
    // If symbols overlap, as with a secret's name inside a path, pick the shortest.
    found.min_by_key(|it| it.range.len())
}

/// Returns all occurrences of a symbol, declarations first.
pub(super) fn all(trees: &[ParsedStackFile], symbol: &Symbol) -> Vec<Symbol> {
    let is_same = |it: &Symbol| {
        it.kind == symbol.kind
            && it.name == symbol.name
            && (it.kind != SymbolCategory::Anchor || it.path == symbol.path)
    };
    let mut found: Vec<Symbol> = trees.iter().flat_map(of).filter(is_same).collect();
    found.sort_by(|a, b| {
        let key = |it: &Symbol| (!it.is_declaration, it.path.clone(), it.range.start);
        key(a).cmp(&key(b))
    });
    found
}

/// Returns all symbols of a file, in source order.
pub(super) fn of(tree: &ParsedStackFile) -> Vec<Symbol> {
    let mut collector = SymbolCollector { tree, found: Vec::new() };
    let root = &tree.document.root;
    for kind in SymbolCategory::DECLARED {
        for entry in kind.section().into_iter().flat_map(|section| entries(root.get(section))) {
            collector.key(kind, &entry.key, true);
        }
    }
    for service in entries(root.get("services")) {
        collector.collect_service_references(&service.node);
    }

    // The name starts after the `&` of an anchor, or the `*` of an alias.
    for anchor in &tree.document.anchors {
        collector.add(
            SymbolCategory::Anchor,
            &anchor.name,
            anchor.span.start() + 1..anchor.span.end(),
            true,
        );
        for alias in &anchor.uses {
            collector.add(
                SymbolCategory::Anchor,
                &anchor.name,
                alias.start() + 1..alias.end(),
                false,
            );
        }
    }

    let mut found = collector.found;
    found.sort_by_key(|it| (it.range.start, it.range.end, it.kind, !it.is_declaration));
    found.dedup();
    found
}

/// Returns the names of the services in a file that refer to an object.
pub(super) fn services_using<'a>(
    tree: &'a ParsedStackFile,
    kind: SymbolCategory,
    name: &str,
) -> Vec<&'a str> {
    let refers_to_object = |service: &&Entry| {
        let mut collector = SymbolCollector { tree, found: Vec::new() };
        collector.collect_service_references(&service.node);
        collector.found.iter().any(|it| it.kind == kind && it.name == name)
    };
    let services = entries(tree.document.root.get("services"));
    services.filter(refers_to_object).map(|it| it.key.text.as_str()).collect()
}

/// Returns the entries of a mapping.
pub(super) fn entries(node: Option<&Node>) -> impl Iterator<Item = &Entry> {
    node.and_then(Node::as_map).into_iter().flat_map(|it| &it.entries)
}

/// Returns the items of a list.
pub(super) fn items(node: Option<&Node>) -> impl Iterator<Item = &Node> {
    node.and_then(Node::as_list).into_iter().flatten()
}

/// The directory in which a container finds its secrets.
pub(super) const SECRETS: &str = "/run/secrets/";

struct SymbolCollector<'a> {
    tree: &'a ParsedStackFile,
    found: Vec<Symbol>,
}

impl SymbolCollector<'_> {
    /// Collects the networks, services, secrets, configs and volumes that a service refers to, for navigation and
    /// renaming. Each can be in the short or the long syntax.
    fn collect_service_references(&mut self, service: &Node) {
        for (key, kind) in
            [("networks", SymbolCategory::Network), ("depends_on", SymbolCategory::Service)]
        {
            for item in items(service.get(key)) {
                self.value(kind, item);
            }
            for entry in entries(service.get(key)) {
                self.key(kind, &entry.key, false);
            }
        }

        for (key, kind) in
            [("secrets", SymbolCategory::Secret), ("configs", SymbolCategory::Config)]
        {
            for item in items(service.get(key)) {
                self.value(kind, item);
                if let Some(source) = item.get("source") {
                    self.value(kind, source);
                }
            }
        }

        for mount in items(service.get("volumes")) {
            self.mount(mount);
        }
        if let Some(config) = service.get("credential_spec").and_then(|it| it.get("config")) {
            self.value(SymbolCategory::Config, config);
        }

        // A value such as `PASSWORD_FILE: /run/secrets/db` refers to the secret `db` too, if the service lists it in
        // the short syntax, which mounts it at that path.
        let secrets: Vec<_> = items(service.get("secrets")).filter_map(Node::as_text).collect();
        let environment = service.get("environment");
        for value in items(environment).chain(entries(environment).map(|it| &it.node)) {
            self.path(value, &secrets);
        }
    }

    /// Records the named volume that a mount uses, if any.
    fn mount(&mut self, it: &Node) {
        // In the long syntax, `source` names a volume only with `type: volume`.
        if let Some(source) = it.get("source") {
            let kind = it.get("type").and_then(Node::as_text);
            if kind.and_then(MountType::parse) == Some(MountType::Volume) {
                self.value(SymbolCategory::Volume, source);
            }
            return;
        }

        let Some(text) = it.as_text() else { return };
        // In the short syntax, as in `data:/var/lib/db`, parse the source with a stand-in target, because the real one
        // can have variables with colons of their own. A source with a variable is not the volume's name.
        if let Some((source, _)) = text.split_once(':')
            && mount::read(&format!("{source}:/target"))
                .is_ok_and(|it| it.kind == mount::Kind::Volume)
            && !source.contains('$')
        {
            self.start(SymbolCategory::Volume, source, it);
        }
    }

    /// Records the secret's name in a `/run/secrets/NAME` path, if it is one of `secrets`.
    fn path(&mut self, it: &Node, secrets: &[&str]) {
        let Some(text) = it.as_text() else { return };
        let Some(at) = text.find(SECRETS) else { return };
        let SourceMapping::Verbatim(start) = it.place.written else { return };

        let name = &text[at + SECRETS.len()..];
        if secrets.contains(&name) {
            let start = start as usize + at + SECRETS.len();
            self.add(SymbolCategory::Secret, name, start..start + name.len(), false);
        }
    }

    fn value(&mut self, kind: SymbolCategory, it: &Node) {
        if let Some(name) = it.as_text() {
            self.start(kind, name, it);
        }
    }

    /// Records the name with which a scalar starts.
    fn start(&mut self, kind: SymbolCategory, name: &str, scalar: &Node) {
        self.add(kind, name, scalar.place.part(0, name.len()).range(), false);
    }

    fn key(&mut self, kind: SymbolCategory, key: &Key, is_declaration: bool) {
        let mut range = key.span.range();
        let text = self.tree.text.get(range.clone()).unwrap_or_default();
        let bare = text.trim_matches(['"', '\'']);
        if bare != text && bare == key.text {
            range = range.start + 1..range.end - 1;
        }
        self.add(kind, &key.text, range, is_declaration);
    }

    fn add(&mut self, kind: SymbolCategory, name: &str, range: Range<usize>, is_declaration: bool) {
        // Skip names whose source text differs from their value, for example because of escapes.
        // They cannot be renamed by replacing the range.
        if self.tree.text.get(range.clone()) == Some(name) {
            let name = name.to_owned();
            let path = self.tree.path.clone();
            self.found.push(Symbol { kind, name, path, range, is_declaration });
        }
    }
}
