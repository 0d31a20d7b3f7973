//! The label or option of Traefik at the cursor: its type, the names that it can take, and their definitions.

use std::collections::BTreeSet;
use std::ops::Range;
use std::path::{Path, PathBuf};

use swarm_plan_core::image::traefik::{TraefikKey, TraefikKeyType, TraefikValueKind};
use swarm_plan_core::source::{SourceId, Span};
use swarm_plan_core::stack::Stack;
use swarm_plan_lint::behavior::traefik::{
    self, ProxyView, TraefikLocation, TraefikProtocol, TraefikSection, matchers,
};

use crate::lsp::cursor;
use crate::lsp::hosts::StacksAroundFile;
use crate::lsp::server::Server;

/// A key of Traefik in a stack file. It is found in the text of its line, which need not be valid YAML yet.
pub(super) struct TraefikSetting<'t> {
    /// The words of the key, without `traefik.` or the dashes.
    path: &'t str,
    key: &'static TraefikKey,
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
pub(super) struct SettingChoice {
    pub name: String,
    pub noun: &'static str,
    /// The number of its values, if it is a matcher.
    pub values: usize,
}

/// A known key of Traefik, as it is written in a line.
struct WrittenKey<'t> {
    /// The offset of `path`, after `traefik.` or the dashes.
    start: usize,
    path: &'t str,
    key: &'static TraefikKey,
    is_option: bool,
}

impl<'t> WrittenKey<'t> {
    /// Reads the Traefik key that begins at `start`: a label such as `traefik.enable`, or an option such as
    /// `--api.insecure`. Returns `None` if no known key begins there.
    fn at(text: &'t str, start: usize) -> Option<Self> {
        // A key begins a word, so it follows a space, a quote, or the punctuation of a flow collection.
        if !text.get(..start)?.ends_with([' ', '"', '\'', '[', '{', ',']) {
            return None;
        }
        let prefix = ["traefik.", "--"].into_iter().find(|it| text[start..].starts_with(it))?;
        let start = start + prefix.len();

        // The key ends at its value or at the end of the word. The `:` in a variable such as `${NAME:-web}` does not
        // end it.
        let mut is_in_variable = false;
        let mut parts = text[start..].split(|c: char| {
            is_in_variable = c == '{' || (is_in_variable && c != '}');
            c == '\n' || (!is_in_variable && (c.is_whitespace() || "=:\"',".contains(c)))
        });
        // In `command: [--api.insecure]`, the bracket belongs to the list.
        let path = parts.next()?.trim_end_matches(']');

        let is_option = prefix == "--";
        let table = if is_option { TraefikKey::options() } else { TraefikKey::routes() };
        Some(Self { start, path, key: table.find(path)?, is_option })
    }
}

impl<'t> TraefikSetting<'t> {
    /// Finds the nearest label or option of Traefik that starts at or before `offset` on its line.
    ///
    /// A label such as `traefik.http.routers.web.rule` counts only under `labels` or an `x-` key, and an option
    /// such as `--entrypoints.web.address` only under `command`.
    pub(super) fn at(text: &'t str, offset: usize) -> Option<Self> {
        let (before, after) = text.split_at_checked(offset)?;
        let line_start = before.rfind('\n').map_or(0, |it| it + 1);
        let WrittenKey { start, path, key, is_option } =
            (line_start..=offset).rev().find_map(|start| WrittenKey::at(text, start))?;

        let yaml_path = cursor::place(text, offset)?.path;
        let can_hold_it = |step: &String| {
            if is_option { step == "command" } else { step == "labels" || step.starts_with("x-") }
        };
        if !yaml_path.iter().any(can_hold_it) {
            return None;
        }

        // Find the name under the cursor, such as `auth@file`.
        let is_name_character = |it: char| it.is_alphanumeric() || "-_@".contains(it);
        let word_start = before.trim_end_matches(is_name_character).len();
        let word_end = text.len() - after.trim_start_matches(is_name_character).len();

        // `typed` is the text from the end of the key to the cursor, if there is any. Assume that a dot in it puts the
        // cursor in a later item, as in `[traefik.enable=true, other.label]`, unless the value is a rule such as
        // ``Host(`example.org`)``.
        let range = start..start + path.len();
        let may_have_dots = key.meaning == Some(TraefikValueKind::Rule);
        let typed = text.get(range.end..offset).filter(|it| !it.is_empty());
        let typed = typed.filter(|it| may_have_dots || !it.contains('.'));

        Some(Self {
            path,
            key,
            // In `services.proxy.command`, the second key is the service that gets the option.
            option_of: if is_option { yaml_path.get(1).cloned() } else { None },
            typed,
            range,
            word: word_start..word_end,
        })
    }

    fn protocol(&self) -> TraefikProtocol {
        TraefikProtocol::ALL
            .into_iter()
            .find(|it| self.path.starts_with(it.key()))
            .unwrap_or(TraefikProtocol::Http)
    }

    /// Whether Traefik gets the setting. Other programs have options of the same names.
    fn is_for_traefik(&self, stack: &Stack) -> bool {
        self.option_of.as_ref().is_none_or(|key| {
            stack.service(key).is_some_and(|service| traefik::is_traefik(service))
        })
    }

    /// Returns the completions for the value of this Traefik label or option, such as the names of entry points.
    /// Returns `None` if the cursor is not in the value, or if there is nothing to offer.
    pub(super) fn choices(&self, server: &Server, path: &Path) -> Option<Vec<SettingChoice>> {
        let typed = self.typed?;
        // Offer nothing inside an unfinished `${…}`, or inside the backticks around the argument of a rule's matcher.
        let is_in_variable = typed.rsplit_once('$').is_some_and(|(_, rest)| !rest.contains('}'));
        let is_in_quotes = typed.matches('`').count() % 2 == 1;
        if is_in_variable || is_in_quotes {
            return None;
        }

        let meaning = match self.key.kind {
            // This needs the `=`. In `traefik.enable: true`, YAML would read a boolean, which Docker rejects as a
            // label.
            TraefikKeyType::Boolean if typed.starts_with('=') => {
                TraefikValueKind::OneOf("true|false")
            }
            _ => self.key.meaning?,
        };

        let find = |stack: &Stack, _: &dyn Fn(Span) -> PathBuf| {
            self.is_for_traefik(stack)
                .then(|| self.choices_for_meaning(meaning, &ProxyView::of_swarm(stack)))
        };
        // Merge the choices of all stacks that include the file.
        let all = StacksAroundFile::of(server, path).read(None, find);
        Some(Vec::from_iter(all.into_iter().flatten().collect::<BTreeSet<_>>()))
            .filter(|it| !it.is_empty())
    }

    /// Returns the completions for a Traefik setting whose value has this `meaning`, such as the entry points of the
    /// proxy for `traefik.http.routers.web.entrypoints`. `view` has what that Traefik sees in the swarm.
    fn choices_for_meaning(
        &self,
        meaning: TraefikValueKind,
        view: &ProxyView,
    ) -> Vec<SettingChoice> {
        let protocol = self.protocol();
        let proxy = view.proxy();
        let choice = |name: &str, noun| SettingChoice { name: name.to_owned(), noun, values: 0 };

        match (meaning, TraefikSection::of(meaning)) {
            // The value refers to something that is defined elsewhere, such as a middleware or a service.
            (_, Some(section)) => {
                let names = view.names(protocol, section, self.option_of.is_some());
                names.iter().map(|it| choice(it, section.noun())).collect()
            }
            (TraefikValueKind::EntryPoint, _) => {
                let entry_points = proxy.into_iter().flat_map(traefik::TraefikProxy::entry_points);
                // A UDP router needs a UDP entry point, and any other router a TCP one.
                let usable = entry_points.filter(|point| {
                    point.address.is_none_or(|it| it.is_udp == (protocol == TraefikProtocol::Udp))
                });
                usable.map(|it| choice(it.name, "entry point")).collect()
            }
            (TraefikValueKind::Resolver, _) => {
                let resolvers =
                    proxy.into_iter().flat_map(|it| it.options.below("certificatesresolvers"));
                resolvers.map(|it| choice(&it.name, "certificate resolver")).collect()
            }
            (TraefikValueKind::Rule, _) => {
                // The path is like `http.routers.NAME.rule`. The router's syntax decides which matchers exist.
                let router_name = self.path.split('.').nth(2);
                let router =
                    view.routers().map(|it| it.object).find(|it| Some(it.name()) == router_name);
                let matchers = matchers::names(protocol, matchers::syntax(router, proxy));
                matchers
                    .map(|(name, values)| SettingChoice { values, ..choice(name, "matcher") })
                    .collect()
            }
            (TraefikValueKind::OneOf(words), _) => {
                words.split('|').map(|it| choice(it, "value")).collect()
            }
            _ => Vec::new(),
        }
    }

    /// Looks up a `name` in the value of this setting, such as a middleware or an entry point, in the `view` that one
    /// Traefik has of the swarm. A definition in the labels or options of another stack comes with that stack's name.
    /// Without any definition, the result is `None` or empty.
    fn find(&self, name: &str, view: &ProxyView) -> Option<Vec<(Option<String>, TraefikLocation)>> {
        let meaning = self.key.meaning?;
        if let Some(section) = TraefikSection::of(meaning) {
            // The reference is in a stack file, and not in a configuration file of Traefik.
            let is_in_file = false;
            let all = view.find(self.protocol(), section, name, is_in_file);
            let definitions = all.map(|found| {
                let stack = found.entry.and_then(|it| it.stack.clone());
                (stack, found.object.node.name_at.clone())
            });
            return Some(definitions.collect());
        }

        // Entry points and certificate resolvers are defined in the static options of Traefik itself.
        let section = match meaning {
            TraefikValueKind::EntryPoint => "entrypoints",
            TraefikValueKind::Resolver => "certificatesresolvers",
            _ => return None,
        };
        let seen = view.visible_proxy.as_ref()?;
        let node = seen.proxy.options.below(section).iter().find(|it| it.name == name)?;
        Some(vec![(seen.stack.clone(), node.name_at.clone())])
    }

    /// Returns the files and byte ranges at which `stack`, or a configuration file of its Traefik, defines a `name`
    /// that this setting refers to, such as a middleware. Other stacks whose labels or options define it are added to
    /// `other_stacks`. `file_of` returns the file of a span.
    fn definitions_in(
        &self,
        stack: &Stack,
        name: &str,
        file_of: &dyn Fn(Span) -> PathBuf,
        other_stacks: &mut BTreeSet<String>,
    ) -> Vec<(PathBuf, Range<usize>)> {
        let table = traefik::traefik_routing_table(stack);
        let mut own = Vec::new();
        for (stack_name, at) in table.views.iter().filter_map(|it| self.find(name, it)).flatten() {
            if let Some(stack_name) = stack_name {
                other_stacks.insert(stack_name);
            } else if let Some(file) = at.file() {
                // It is defined in a configuration file of Traefik, and not in the stack file.
                own.push((PathBuf::from(&*file.path), file.range.clone()));
            } else {
                own.push((file_of(at.place.span), at.place.span.range()));
            }
        }
        own
    }
}

/// Describes the key at an offset of the file at `path`.
pub(super) fn hover(
    server: &Server,
    path: &Path,
    text: &str,
    offset: usize,
) -> Option<(String, Span)> {
    // `range` is that of the key. An offset after it is in the value, which this hover doesn't describe.
    let setting = TraefikSetting::at(text, offset).filter(|it| offset <= it.range.end)?;
    // Another program can have an option of the same name, so the service must be Traefik in one of its stacks.
    if setting.option_of.is_some() {
        let answers = StacksAroundFile::of(server, path)
            .read(None, |stack, _| Some(setting.is_for_traefik(stack)));
        if !answers.contains(&true) {
            return None;
        }
    }

    let mut text = format!(
        "**{}** (Traefik): {}",
        setting.path.rsplit('.').next()?,
        traefik::describe(setting.key)
    );
    if let Some(meaning) = setting.key.meaning {
        text.push_str("\n\n");
        text.push_str(&explain(meaning));
    }
    Some((text, Span::new(SourceId::default(), setting.range.start, setting.range.end)))
}

/// Explains, in Markdown, what the value of a key refers to.
fn explain(meaning: TraefikValueKind) -> String {
    let text = match meaning {
        TraefikValueKind::EntryPoint => {
            "An entry point is a port that Traefik listens on. Define it in the static \
             configuration, for example with `--entrypoints.NAME.address=:443`."
        }
        TraefikValueKind::Middleware => {
            "Middlewares process requests in the listed order. To use one from another provider, \
             add a suffix, as in `auth@file`."
        }
        TraefikValueKind::Service => {
            "The Traefik service that receives the traffic. This is the NAME in labels such as \
             `traefik.http.services.NAME`, which can differ from the Swarm service name."
        }
        TraefikValueKind::Transport => {
            "The servers transport that controls how Traefik connects to the backend."
        }
        TraefikValueKind::TlsOptions => {
            "The name of a set of TLS options from the dynamic configuration, such as `modern@file`."
        }
        TraefikValueKind::Resolver => {
            "The certificate resolver that obtains TLS certificates, for example from Let's \
             Encrypt. Define it in the static configuration, under `certificatesresolvers.NAME`."
        }
        TraefikValueKind::Rule => {
            "The condition that traffic must match, such as a hostname or a path."
        }
        TraefikValueKind::Range => "IP addresses or CIDR ranges, such as `10.0.0.0/8`.",
        TraefikValueKind::Regex => {
            "A regular expression in Go syntax. Write `$` as `$$` in a stack file."
        }
        TraefikValueKind::Address => "The address to listen on, such as `:443` or `:53/udp`.",
        TraefikValueKind::Port => {
            "A port number. For a backend, use the port inside the container."
        }
        TraefikValueKind::Url => "A URL that includes the scheme, such as `http://auth:9091`.",
        TraefikValueKind::Status => "HTTP status codes or ranges, such as `404` or `500-599`.",
        TraefikValueKind::Formula => "An expression that Traefik evaluates to true or false.",
        TraefikValueKind::OneOf(words) => {
            return format!("Valid values: `{}`.", words.replace('|', "`, `"));
        }
    };
    text.to_owned()
}

/// Finds the definitions of the name at `offset` in the value of a Traefik label or option, for "go to definition". For
/// `traefik.http.routers.web.middlewares=auth`, they are the places that define the middleware `auth`.
pub(super) fn definitions(
    server: &Server,
    path: &Path,
    offset: usize,
) -> Option<Vec<(PathBuf, Range<usize>)>> {
    let text = &server.documents.get(path)?.text;
    // Without `typed`, the cursor is taken to be outside the value.
    let setting = TraefikSetting::at(text, offset).filter(|it| it.typed.is_some())?;
    let stacks = StacksAroundFile::of(server, path);
    let name = &text[setting.word.clone()];

    // First search the stacks of this file, which also yields the names of the other stacks that define it (`holders`).
    // A span is only valid among the files of its own stack, so each of those is then loaded and searched too.
    let mut holders = BTreeSet::new();
    let search = |holder: Option<&str>, others: &mut BTreeSet<String>| {
        let found = stacks.read(holder, |stack, file_of| {
            Some(setting.definitions_in(stack, name, file_of, others))
        });
        found.concat()
    };
    let mut found = search(None, &mut holders);
    found.extend(holders.iter().flat_map(|it| search(Some(it), &mut BTreeSet::new())));

    found.sort_by_key(|(path, range)| (path.clone(), range.start));
    found.dedup();
    (!found.is_empty()).then_some(found)
}
