//! The label or option of Traefik at the cursor: its type, the names that it can take, and their definitions.

use std::collections::BTreeSet;
use std::ops::Range;
use std::path::{Path, PathBuf};

use swarm_plan_core::image::traefik::{Key, Meaning, Type};
use swarm_plan_core::source::{SourceId, Span};
use swarm_plan_core::stack::Stack;

use crate::lsp::cursor;
use crate::lsp::hosts::Stacks;
use crate::lsp::server::Server;
use crate::models::traefik::{self, Location, Protocol, Section, View, matchers};

/// A key of Traefik in a stack file. It is found in the text of its line, which need not be valid YAML yet.
pub(super) struct Setting<'t> {
    /// The words of the key, without `traefik.` or the dashes.
    path: &'t str,
    key: &'static Key,
    /// The bytes of `path`.
    range: Range<usize>,
    /// The service, if it is an option in its command.
    option_of: Option<String>,
    /// The text from the key to the cursor, if the cursor is in the value.
    typed: Option<&'t str>,
    /// The bytes of the name at the cursor.
    pub word: Range<usize>,
}

/// A value that a setting can take.
#[derive(PartialEq, Eq, PartialOrd, Ord)]
pub(super) struct Choice {
    pub name: String,
    pub noun: &'static str,
    /// The number of its values, if it is a matcher.
    pub values: usize,
}

impl<'t> Setting<'t> {
    pub(super) fn at(text: &'t str, offset: usize) -> Option<Self> {
        let (before, after) = text.split_at_checked(offset)?;
        let line = before.rfind('\n').map_or(0, |it| it + 1);
        let mut starts = (line..=offset).rev().filter(|it| {
            text.get(..*it).is_some_and(|it| it.ends_with([' ', '"', '\'', '[', '{', ',']))
        });
        let (start, path, key, is_option) = starts.find_map(|start| {
            let prefix = ["traefik.", "--"].into_iter().find(|it| text[start..].starts_with(it))?;
            let start = start + prefix.len();
            let is_option = prefix == "--";
            let mut is_in_variable = false;
            let mut parts = text[start..].split(|it: char| {
                is_in_variable = it == '{' || is_in_variable && it != '}';
                it == '\n' || !is_in_variable && (it.is_whitespace() || "=:\"',".contains(it))
            });
            let path = parts.next()?.trim_end_matches(']');
            Some((
                start,
                path,
                if is_option { Key::options() } else { Key::routes() }.find(path)?,
                is_option,
            ))
        })?;
        let place = cursor::place(text, offset)?.path;
        place.iter().find(|it| {
            if is_option { *it == "command" } else { *it == "labels" || it.starts_with("x-") }
        })?;
        let is_of_name = |it: char| it.is_alphanumeric() || "-_@".contains(it);
        let range = start..start + path.len();
        // In a flow list, the cursor can be in a later item.
        let is_own =
            |it: &&str| !it.is_empty() && (key.meaning == Some(Meaning::Rule) || !it.contains('.'));
        Some(Self {
            path,
            key,
            option_of: place.get(1).filter(|_| is_option).cloned(),
            typed: text.get(range.end..offset).filter(is_own),
            range,
            word: before.trim_end_matches(is_of_name).len()
                ..text.len() - after.trim_start_matches(is_of_name).len(),
        })
    }

    fn protocol(&self) -> Protocol {
        Protocol::ALL
            .into_iter()
            .find(|it| self.path.starts_with(it.key()))
            .unwrap_or(Protocol::Http)
    }

    /// Whether Traefik gets the setting. Other programs have options of the same names.
    fn is_for_traefik(&self, stack: &Stack) -> bool {
        self.option_of
            .as_ref()
            .is_none_or(|it| stack.service(it).is_some_and(|it| traefik::is_traefik(it)))
    }

    /// Returns the values that fit at the cursor. `None` if the table of keys does not decide them.
    pub(super) fn choices(&self, server: &Server, path: &Path) -> Option<Vec<Choice>> {
        let typed =
            self.typed.filter(|it| it.rsplit_once('$').is_none_or(|it| it.1.contains('}')))?;
        let meaning = match self.key.kind {
            Type::Boolean if typed.starts_with('=') => Meaning::OneOf("true|false"),
            _ => self.key.meaning?,
        };
        if typed.matches('`').count() % 2 == 1 {
            return None;
        }
        let find = |stack: &Stack, _: &dyn Fn(Span) -> PathBuf| {
            self.is_for_traefik(stack).then(|| self.names(meaning, &View::of_swarm(stack)))
        };
        let all = Stacks::of(server, path).read(None, find);
        Some(Vec::from_iter(all.into_iter().flatten().collect::<BTreeSet<_>>()))
            .filter(|it| !it.is_empty())
    }

    fn names(&self, meaning: Meaning, view: &View) -> Vec<Choice> {
        let protocol = self.protocol();
        let proxy = view.proxy();
        let choice = |name: &str, noun| Choice { name: name.to_owned(), noun, values: 0 };
        match (meaning, Section::of(meaning)) {
            (_, Some(section)) => {
                let names = view.names(protocol, section, self.option_of.is_some());
                names.iter().map(|it| choice(it, section.noun())).collect()
            }
            (Meaning::EntryPoint, _) => {
                let all = proxy.into_iter().flat_map(traefik::Proxy::entry_points);
                let usable = all.filter(|it| {
                    it.address.is_none_or(|it| it.is_udp == (protocol == Protocol::Udp))
                });
                usable.map(|it| choice(it.name, "entry point")).collect()
            }
            (Meaning::Resolver, _) => {
                let all =
                    proxy.into_iter().flat_map(|it| it.options.below("certificatesresolvers"));
                all.map(|it| choice(&it.name, "certificate resolver")).collect()
            }
            (Meaning::Rule, _) => {
                let router = view
                    .routers()
                    .map(|it| it.object)
                    .find(|it| Some(it.name()) == self.path.split('.').nth(2));
                let all = matchers::names(protocol, matchers::syntax(router, proxy));
                all.map(|(name, values)| Choice { values, ..choice(name, "matcher") }).collect()
            }
            (Meaning::OneOf(words), _) => words.split('|').map(|it| choice(it, "value")).collect(),
            _ => Vec::new(),
        }
    }

    /// Returns the definitions of a name, each with its stack if that is another one.
    fn find(&self, name: &str, view: &View) -> Option<Vec<(Option<String>, Location)>> {
        let meaning = self.key.meaning?;
        if let Some(section) = Section::of(meaning) {
            let all = view.find(self.protocol(), section, name, false);
            return Some(
                all.map(|it| {
                    (it.entry.and_then(|it| it.stack.clone()), it.object.node.name_at.clone())
                })
                .collect(),
            );
        }
        let section = match meaning {
            Meaning::EntryPoint => "entrypoints",
            Meaning::Resolver => "certificatesresolvers",
            _ => return None,
        };
        let seen = view.seen.as_ref()?;
        let node = seen.proxy.options.below(section).iter().find(|it| it.name == name)?;
        Some(vec![(seen.stack.clone(), node.name_at.clone())])
    }
}

/// Describes the key at an offset of the file at `path`.
pub(super) fn hover(
    server: &Server,
    path: &Path,
    text: &str,
    offset: usize,
) -> Option<(String, Span)> {
    let setting = Setting::at(text, offset).filter(|it| offset <= it.range.end)?;
    if setting.option_of.is_some() {
        Stacks::of(server, path)
            .read(None, |it, _| setting.is_for_traefik(it).then_some(()))
            .first()?;
    }
    let text = format!(
        "**{}** (Traefik): {}",
        setting.path.rsplit('.').next()?,
        traefik::describe(setting.key)
    );
    Some((text, Span::new(SourceId::default(), setting.range.start, setting.range.end)))
}

/// Returns the files and bytes that define the name at an offset of the file at `path`.
pub(super) fn definitions(
    server: &Server,
    path: &Path,
    offset: usize,
) -> Option<Vec<(PathBuf, Range<usize>)>> {
    let text = &server.documents.get(path)?.text;
    let setting = Setting::at(text, offset).filter(|it| it.typed.is_some())?;
    let stacks = Stacks::of(server, path);
    let name = &text[setting.word.clone()];
    let locate = |at: &Location, file_of: &dyn Fn(Span) -> PathBuf| match at.file() {
        Some(file) => (PathBuf::from(&*file.path), file.range.clone()),
        None => (file_of(at.place.span), at.place.span.range()),
    };
    // A place has a meaning only among the sources of its own stack, so each holder finds its own definitions.
    let mut holders = BTreeSet::new();
    let search = |holder: Option<&str>, others: &mut BTreeSet<String>| {
        let found = stacks.read(holder, |stack, file_of| {
            let all: Vec<_> = traefik::table(stack)
                .views
                .iter()
                .filter_map(|it| setting.find(name, it))
                .flatten()
                .collect();
            others.extend(all.iter().filter_map(|it| it.0.clone()));
            Some(
                all.iter()
                    .filter(|it| it.0.is_none())
                    .map(|it| locate(&it.1, file_of))
                    .collect::<Vec<_>>(),
            )
        });
        found.concat()
    };
    let mut found = search(None, &mut holders);
    found.extend(holders.iter().flat_map(|it| search(Some(it), &mut BTreeSet::new())));
    found.sort_by_key(|it| (it.0.clone(), it.1.start));
    found.dedup();
    (!found.is_empty()).then_some(found)
}
