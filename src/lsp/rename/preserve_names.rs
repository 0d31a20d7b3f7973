//! Keeps what Docker derives from the key of an object: its name in the swarm, and its path in a container.

use std::collections::BTreeSet;
use std::sync::Arc;

use swarm_plan_core::source::Span;
use swarm_plan_core::value::namespace::Namespace;
use swarm_plan_core::yaml::{Entry, Node, Value};
use swarm_plan_lint::rules::framework::edit::{Patch, YamlCursor, YamlFragment, to_yaml_scalar};

use crate::lsp::rename::Rename;
use crate::lsp::server::Server;
use crate::lsp::symbols::{SECRETS, SymbolCategory, entries, items};
use crate::lsp::trees::ParsedStackFile;

/// The name that an object has in the swarm.
enum RealName {
    Known(String),
    /// Nothing depends on it, so it may change.
    Unused,
    /// It differs between stacks, or the name of the stack is a guess.
    Unknown,
}

/// An item in a service's list of secrets or configs that has no `target`.
struct Use<'t> {
    tree: &'t ParsedStackFile,
    service: &'t Node,
    item: &'t Node,
}

impl<'t> Use<'t> {
    fn all(trees: &'t [ParsedStackFile], section: &str, name: &str) -> Vec<Self> {
        let mut uses = Vec::new();
        for tree in trees {
            for service in entries(tree.document.root.get("services")) {
                for item in items(service.node.get(section)) {
                    let source = item.get("source").unwrap_or(item);
                    if source.as_text() == Some(name) && item.get("target").is_none() {
                        uses.push(Self { tree, service: &service.node, item });
                    }
                }
            }
        }
        uses
    }

    /// Whether a variable tells the service the path.
    fn has_variable_with(&self, path: &str) -> bool {
        let environment = self.service.get("environment");
        let values = items(environment).chain(entries(environment).map(|it| &it.node));
        values.filter_map(Node::as_text).any(|it| it.ends_with(path))
    }
}

impl Rename<'_> {
    /// Keeps the name that a renamed network, volume, secret or config has in the swarm, by adding `name:` to it. That
    /// is needed for an external object, a volume, or an object whose full name something uses, such as a label of
    /// Traefik or another stack. Fails with advice if it is not possible.
    ///
    /// Docker derives an object's name from its key. Renaming the volume `data` of the stack `shop` would deploy a
    /// new, empty volume, unless it gets `name: shop_data`.
    pub(super) fn keep_real_name(&mut self, server: &Server) -> Result<(), String> {
        let kind = self.symbol.kind;
        let old = self.symbol.name.clone();
        let section = match kind.section() {
            Some(section) if kind != SymbolCategory::Service => section,
            _ => return Ok(()),
        };
        let advice = || {
            format!(
                "the {} `{old}` would be replaced by a new one; first set `name:` to its current \
                 name in the swarm",
                kind.word()
            )
        };

        // Collect the texts that could mention the full name: the inputs of these stacks, and all other stack files.
        let files = server.files();
        let mut texts = self.texts(server);
        let stacks = server.projects.all(&self.symbol.path, &files);
        texts.extend(stacks.iter().flat_map(|it| &it.key.files).filter_map(|it| files.text(it)));

        for tree in self.trees.clone() {
            let Some(entry) =
                entries(tree.document.root.get(section)).find(|it| it.key.text == old)
            else {
                continue;
            };
            // An object that has a name of its own keeps it when the key changes. The name is either `name:`, or in the
            // older form `external: {name: …}`.
            let external = entry.node.get("external").filter(|it| it.as_bool() != Some(false));
            let has_name = entry.node.get("name").or_else(|| external?.get("name")).is_some();
            if has_name {
                continue;
            }

            // The name of an external object is its key, without the stack's prefix.
            let real_name = if external.is_some() {
                RealName::Known(old.clone())
            } else {
                self.real_name(&tree, &texts)
            };
            // `Unused` means that nothing depends on the name, so it may change. `Unknown` means that no single `name:`
            // is sure to be right: stacks of different names share the file, or the stack's name is a guess.
            let name = match real_name {
                RealName::Known(name) => name,
                RealName::Unused => continue,
                RealName::Unknown => return Err(advice()),
            };
            self.apply(&tree, with_name(&tree, entry, &name).ok_or_else(advice)?);
        }
        Ok(())
    }

    /// Decides which name in the swarm, such as `shop_data` for the key `data`, an object that `tree` declares has to
    /// keep when its key is renamed. `texts` are the files that could mention that name.
    fn real_name(&self, tree: &ParsedStackFile, texts: &[Arc<String>]) -> RealName {
        let mut deploys =
            self.jobs.iter().map(|it| &it.deploy).filter(|it| it.source.files.contains(&tree.path));
        let mut names: BTreeSet<_> = deploys
            .clone()
            .map(|it| Namespace(&it.stack_name()).qualify(&self.symbol.name))
            .collect();

        let is_used = names.iter().any(|name| texts.iter().any(|it| mentions(it, name) > 0));
        // A volume always needs its name, because its data is stored under it.
        if self.symbol.kind != SymbolCategory::Volume && !is_used {
            return RealName::Unused;
        }

        // The stack's name is a guess if one of the deploys does not spell it out, unless a mention of the full name
        // confirms it.
        let is_guess =
            !is_used && deploys.any(|it| it.source.name.is_none() || it.source.unknown.name);
        // One `name:` cannot suit several stacks with different names.
        match names.pop_first() {
            Some(name) if names.is_empty() && !is_guess => RealName::Known(name),
            _ => RealName::Unknown,
        }
    }

    /// Keeps the file of a renamed secret or config at its path in the container, by adding `target:` to the uses that
    /// have none. Fails with advice if that is not possible.
    ///
    /// By default, the secret `db` is mounted at `/run/secrets/db`, so renaming it moves the file. A service with
    /// `PASSWORD_FILE: /run/secrets/db` can follow, but a program with a built-in path would lose its secret.
    ///
    /// The file may therefore only move if each service learns the path from a variable, and nothing else mentions it.
    pub(super) fn keep_paths(&mut self, server: &Server) -> Result<(), String> {
        let kind = self.symbol.kind;
        let section = match kind.section() {
            Some(section) if matches!(kind, SymbolCategory::Secret | SymbolCategory::Config) => {
                section
            }
            _ => return Ok(()),
        };

        let trees = self.trees.clone();
        let path = format!("{SECRETS}{}", self.symbol.name);
        let uses = Use::all(&trees, section, &self.symbol.name);
        // Only paths below `/run/secrets/` are renamed in variables, so the file of a config always stays where it is.
        let all_get_path_from_variable =
            kind == SymbolCategory::Secret && uses.iter().all(|it| it.has_variable_with(&path));

        // The rename has already edited the name in values such as `/run/secrets/db`. Separate those edits from the
        // others, to see whether they cover every mention of the path.
        let mut without_paths = self.edits.clone();
        without_paths.retain(|(file, start, _), _| {
            !trees.iter().any(|it| it.path == *file && it.text[..*start].ends_with(SECRETS))
        });
        let renamed_paths = self.edits.len() - without_paths.len();
        let mentioned: usize = self.texts(server).iter().map(|it| mentions(it, &path)).sum();
        if all_get_path_from_variable && mentioned == renamed_paths {
            return Ok(());
        }

        // Otherwise, leave the mentions alone and keep the file where it is.
        self.edits = without_paths;
        uses.iter().try_for_each(|it| self.add_target(it.tree, it.item))
    }

    /// Keeps the file of a renamed secret or config at its path, by giving an `item` in a service's `secrets` or
    /// `configs` the old name as its `target`. Fails with advice if the item cannot be edited.
    fn add_target(&mut self, tree: &ParsedStackFile, item: &Node) -> Result<(), String> {
        let old = &self.symbol.name;
        let edit = if item.as_text().is_some() {
            // The short form `- db` has no room for a target. The long form replaces it, and so the edit of the name
            // too.
            let name = item.place.part(0, old.len());
            self.edits.remove(&(tree.path.clone(), name.start(), name.end()));
            Some(Patch::raw(
                item.span(),
                format!("{{source: {}, target: {}}}", self.new, to_yaml_scalar(old)),
            ))
        } else {
            site(tree, item.span()).and_then(|it| it.insert(&["target"], YamlFragment::text(old)))
        };

        let Some(edit) = edit else {
            return Err(format!(
                "the file of the {} `{old}` would move; first set `target:` wherever it is used",
                self.symbol.kind.word()
            ));
        };
        self.apply(tree, edit);
        Ok(())
    }

    /// Returns the texts of the stack files, env files and configs of the stacks.
    fn texts(&self, server: &Server) -> Vec<Arc<String>> {
        let files = server.files();
        let mut paths = BTreeSet::new();
        for job in &self.jobs {
            let Ok(mut inputs) = job
                .deploy
                .without_nodes()
                .read_from(&server.projects.workspace(&files, &server.environment))
            else {
                continue;
            };
            let stack = inputs.load();
            paths.extend(inputs.needed_files(&stack));
        }
        paths.iter().filter_map(|it| files.text(it)).collect()
    }

    fn apply(&mut self, tree: &ParsedStackFile, patch: Patch) {
        for it in patch.edits {
            self.edits.insert((tree.path.clone(), it.span.start(), it.span.end()), it.replacement);
        }
    }
}

/// Returns the patch that adds `name:` to the declaration of a network, volume, secret or config, or `None` if it
/// cannot be edited safely.
fn with_name(tree: &ParsedStackFile, entry: &Entry, name: &str) -> Option<Patch> {
    let node = &entry.node;
    // In `data: *defaults`, other objects may share the anchor, so write `data: {<<: *defaults, name: …}`.
    if entry.key.via.is_none()
        && let Some(alias) = node.place.via
    {
        return Some(Patch::raw(
            alias,
            format!("{{<<: {}, name: {}}}", tree.text.get(alias.range())?, to_yaml_scalar(name)),
        ));
    }

    site(tree, entry.key.span)?.insert(&["name"], YamlFragment::text(name)).or_else(|| {
        // `insert` cannot fill every null, as in `data: ~`, so replace it with a mapping. An empty one also lacks the
        // space after the colon.
        let space = if node.span().range().is_empty() { " " } else { "" };
        matches!(node.value, Value::Null)
            .then(|| Patch::raw(node.span(), format!("{space}{{name: {}}}", to_yaml_scalar(name))))
    })
}

fn site(tree: &ParsedStackFile, span: Span) -> Option<YamlCursor<'_>> {
    YamlCursor::top(span.source, &tree.text, &tree.document.root).find(span)
}

/// Counts how often a text has a name, other than as the start of a longer one.
fn mentions(text: &str, name: &str) -> usize {
    let continues = |it: char| it.is_alphanumeric() || "_-".contains(it);
    text.match_indices(name)
        .filter(|(at, _)| !text[at + name.len()..].starts_with(continues))
        .count()
}
