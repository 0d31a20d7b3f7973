//! Checks a tree against the table of keys, as Traefik does when it decodes options, labels or a file.

use swarm_plan_core::image::traefik::{Key, Scope, Type};

use crate::models::calls::config::traefik::tree::{
    Node, Value, boolean, has_unknown_part, nanoseconds,
};
use crate::models::traefik::fault::{Certainty, Effect, Fault, Topic};
use crate::models::traefik::form::Form;
use crate::models::traefik::placeholder;
use crate::models::traefik::version::{Version, shown};
use crate::models::words::{code, listed, nearest};

/// What a tree holds.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Input {
    Options,
    Labels,
    Routes,
}

impl Input {
    /// Returns what happens if Traefik refuses it.
    pub(super) fn effect(self) -> Effect {
        match self {
            Self::Options => Effect::DoesNotStart,
            Self::Labels => Effect::DropsService,
            Self::Routes => Effect::DropsFile,
        }
    }
}

/// The result of decoding, besides the keys that the nodes get.
pub(super) struct Decoder {
    input: Input,
    version: Version,
    /// The names of the keys above the current one.
    path: Vec<&'static str>,
    pub faults: Vec<Fault>,
    /// Whether a word that selects a key is unknown, so that any key may be set.
    pub is_open: bool,
}

/// Gives each node its key, and removes the sections that are off and the keys that Traefik ignores.
pub(super) fn decode(tree: &mut Node, input: Input, version: Version) -> Decoder {
    let mut decoder =
        Decoder { input, version, path: Vec::new(), faults: Vec::new(), is_open: false };
    decoder.children(tree, if input == Input::Options { Key::options() } else { Key::routes() });
    decoder
}

/// Says what values a type has.
fn expectation(kind: Type) -> &'static str {
    match kind {
        Type::Section => "a section, which takes keys and no value",
        Type::Switch => "a section, which `true` or any of its keys turns on",
        Type::Items => "a list of sections, which `[0]` numbers",
        Type::Text => "text",
        Type::List => "a list, with commas between its items",
        Type::Boolean => "`true` or `false`",
        Type::Integer => "an integer without a unit",
        Type::Number => "a number",
        Type::Duration => "a duration such as `30s`, `5m` or `24h`",
    }
}

/// Describes the type and the releases of a key, in Markdown.
pub(crate) fn describe(key: &Key) -> String {
    let range = |&[first, last]: &[[u32; 3]; 2]| match last[0] {
        u32::MAX => format!("{} and newer", shown(first)),
        _ => format!("{} to {}", shown(first), shown(last)),
    };
    let kind = expectation(key.kind);
    if key.is_start_vague || key.releases.is_empty() {
        return kind.to_owned();
    }

    let ranges: Vec<_> = key.releases.iter().map(range).collect();
    format!("{kind}; in Traefik {}", ranges.join(", "))
}

/// Whether a key of this name is anywhere below another.
fn has_word(key: &Key, node: &Node) -> bool {
    key.children.iter().any(|it| node.is(it.name) || has_word(it, node))
}

/// Whether an unknown word is a key elsewhere in the routes, or starts like one of the valid `names`.
fn resembles_a_key(node: &Node, names: &[&str]) -> bool {
    let start = node.name.get(..5).map(str::to_ascii_lowercase);
    has_word(Key::routes(), node)
        || start.is_some_and(|start| names.iter().any(|it| it.starts_with(&start)))
}

/// Returns the valid word that an unknown one was probably meant to be.
fn meant(node: &Node, parent: &Key, names: &[&str]) -> Option<String> {
    let word = node.name.to_ascii_lowercase();
    let sections = parent.children.iter().filter(|it| names.contains(&it.name));
    let holders: Vec<_> = sections.filter(|it| it.names.contains(&word.as_str())).collect();
    let holder = holders.iter().find(|it| it.name == "server" || holders.len() == 1);
    let near = nearest(&word, names.iter().copied()).map(str::to_owned);
    near.or_else(|| Some(format!("{}.{}", holder?.name, node.name)))
}

impl Decoder {
    fn has(&self, key: &Key) -> bool {
        key.scope != if self.input == Input::Labels { Scope::NotLabels } else { Scope::Labels }
    }

    fn children(&mut self, node: &mut Node, key: &'static Key) {
        let is_named = key.names == ["*"];
        node.children.retain_mut(|child| {
            // Traefik drops a key without a value before it decodes a file.
            if child.value == Value::Null {
                return false;
            }
            if has_unknown_part(&child.name) && (!is_named || child.children.is_empty()) {
                self.is_open = true;
                return false;
            }

            match key.child(&child.name).filter(|it| self.has(it) && !child.name.is_empty()) {
                Some(own) if !self.version.lacks(own) => return self.node(child, own),
                Some(own) => self.faults.push(self.other_release(child, own)),
                None if key.is_open => {}
                None => self.faults.push(self.unknown(child, key)),
            }
            true
        });
    }

    /// Decodes a node whose key exists, and returns whether it stays.
    fn node(&mut self, node: &mut Node, key: &'static Key) -> bool {
        node.key = Some(key);
        if key.scope == Scope::Files && self.input == Input::Labels {
            self.faults.push(only_in_files(node));
            return false;
        }

        node.children.retain(|it| it.value != Value::Null);
        if key.kind == Type::Switch && self.is_off(node) {
            return false;
        }

        self.path.push(key.name);
        match key.kind {
            Type::Items => self.items(node, key),
            Type::Section if node.children.is_empty() => self.lone_section(node, key),
            Type::Section | Type::Switch => self.children(node, key),
            // Traefik ignores what is below a list or below the name of a header.
            _ if key.kind == Type::List || key.name == "*" => {}
            _ if node.children.is_empty() => self.value(node, key),
            _ => self.children(node, key),
        }
        self.path.pop();
        true
    }

    fn items(&mut self, node: &mut Node, key: &'static Key) {
        let is_item = |it: &Node| it.name.starts_with('[');
        if !node.children.iter().all(is_item) || !node.is_unknown() && !node.items().is_empty() {
            let message = format!("Traefik needs a list of sections for {}", code(&node.name));
            let name = &node.name;
            let first = key.names.first().unwrap_or(&"");
            let help = match node.name_at.file() {
                Some(_) => format!("make each item a section with a key such as `{first}`"),
                None => format!("write `{name}[0].{first}`"),
            };
            let effect = Effect::Other("Traefik ignores the values.");
            self.faults.push(Fault::new(Topic::Value, effect, &node.name_at, message).help(help));
        }

        for item in node.children.iter_mut().filter(|it| is_item(it)) {
            self.children(item, key);
        }
    }

    fn is_off(&mut self, node: &Node) -> bool {
        let is_on = |it: &&str| it.is_empty() || it.eq_ignore_ascii_case("true");
        let Some(text) = node.text().filter(|it| !is_on(it)) else { return false };
        if boolean(text) != Some(false) && !matches!(text, "no" | "off") {
            let message = format!("{} turns Traefik's {} off", code(text), code(&node.name));
            let effect = Effect::Other("Traefik also ignores all keys of the section.");
            let fault = Fault::new(Topic::Value, effect, &node.value_at, message);
            self.faults.push(fault.help("write `true`, or set only keys of the section"));
        }
        true
    }

    /// Reports a section that has no keys below it.
    fn lone_section(&mut self, node: &Node, key: &Key) {
        // The key `*` stands for a name that the user chooses.
        let is_ignored = key.name == "*";
        let is_harmless = is_ignored && self.input != Input::Labels;
        if key.is_open || node.is_unknown() || is_harmless {
            return;
        }

        let name = code(&node.name);
        let (effect, message) = if is_ignored {
            (
                Effect::Other("Traefik ignores the value."),
                format!("Traefik takes {name} for a name, and no key follows it"),
            )
        } else {
            (self.input.effect(), format!("Traefik needs keys below {name}"))
        };

        let help = match key.names[..] {
            _ if node.name_at.file().is_some() => {
                format!(
                    "remove {name}, or add a key with a value; one without a value does not count"
                )
            }
            ["*"] => "add a name with its keys, or remove this".to_owned(),
            _ => format!("add one of {}", listed(key.names.iter().copied())),
        };
        self.faults.push(Fault::new(Topic::Value, effect, &node.name_at, message).help(help));
    }

    /// Checks that the value of a node has the type of its key.
    fn value(&mut self, node: &Node, key: &Key) {
        // Traefik 2 decodes any text for some keys, so a wrong value does not make it refuse the whole input.
        let is_parsed_later = key.is_text_in_2 && !self.version.is_since([3, 0, 0]);
        let effect = if is_parsed_later { Effect::Other("") } else { self.input.effect() };
        if key.kind != Type::Text
            && let Some(fault) = placeholder::check(node, effect)
        {
            return self.faults.push(fault);
        }

        let Some(text) = node.text() else { return };
        let needs_unit =
            is_parsed_later && self.version.major() == Some(2) && key.name != "flushinterval";
        let fits = match key.kind {
            Type::Boolean => boolean(text).is_some(),
            Type::Integer => text.parse::<i64>().is_ok(),
            Type::Number => text.parse::<f64>().is_ok(),
            Type::Duration if needs_unit && text.parse::<u64>().is_ok_and(|it| it > 0) => false,
            Type::Duration => nanoseconds(text).is_some(),
            _ => true,
        };

        if !fits {
            let value = if text.is_empty() { "an empty value".to_owned() } else { code(text) };
            let message = format!("Traefik does not accept {value} for {}", code(&node.name));
            let fault = Fault::new(Topic::Value, effect, &node.value_at, message);
            let fault = fault.only_if(key.is_text_in_2, Certainty::ForThisProxy);
            self.faults.push(fault.help(format!("write {}", expectation(key.kind))));
        }
    }

    /// Returns the path of a node for a message, with `NAME` for the names that the user chose.
    fn path_to(&self, node: &Node) -> String {
        let above = self.path.iter().map(|it| if *it == "*" { "NAME" } else { it });
        // A flag that lacks `=` has its value in its name.
        let own = node.name.split([' ', ':']).next().unwrap_or_default();
        code(&above.chain([own]).collect::<Vec<_>>().join("."))
    }

    /// Starts the fault about a key that does not exist. `message` is for options and files.
    fn refusal(&self, node: &Node, message: String) -> Fault {
        let word = if node.name.is_empty() { "a stray dot".to_owned() } else { code(&node.name) };
        let (topic, message) = match self.input {
            Input::Labels => (
                Topic::Label,
                format!("Traefik ignores all labels of this service because of {word}"),
            ),
            Input::Options => (Topic::Option, message),
            Input::Routes => (Topic::File, message),
        };
        Fault::new(topic, self.input.effect(), &node.name_at, message).in_known_part()
    }

    /// Returns the names of the keys below `parent` that this version reads from this input.
    fn valid_names(&self, parent: &Key) -> Vec<&'static str> {
        let valid = parent.children.iter().filter(|it| self.has(it) && !self.version.lacks(it));
        let valid = valid.filter(|it| self.input != Input::Labels || it.scope != Scope::Files);
        valid.map(|it| it.name).collect()
    }

    /// Returns the fault of a node that is no key of `parent` in any known release.
    fn unknown(&self, node: &Node, parent: &Key) -> Fault {
        let path = self.path_to(node);
        if let Some((key, _)) = node.name.split_once([' ', ':'])
            && parent.child(key).is_some()
        {
            let fault = self.refusal(node, format!("Traefik needs `=` right after {path}"));
            return fault.help("write `NAME=VALUE`, without spaces");
        }

        let names = self.valid_names(parent);
        let meant = meant(node, parent, &names);
        let takes_no_keys = matches!(names[..], [] | ["*"]);
        // In `routers.my.app.rule`, Traefik takes `app` for a key of the router `my`.
        let follows_name = self.path.last() == Some(&"*");
        let is_last_key = |it: &Node| it.children.is_empty() && parent.child(&it.name).is_some();
        let is_rest_of_name = follows_name && node.all().into_iter().any(is_last_key);

        let help = if takes_no_keys {
            "remove this part of the key".to_owned()
        } else if is_rest_of_name {
            "write the name before the key without dots".to_owned()
        } else {
            format!("replace {} with one of {}", code(&node.name), listed(names.iter().copied()))
        };
        let fault = self.refusal(node, format!("Traefik has no option {path}"));
        let fault = fault.help(help).meant(&node.name, meant.as_deref());

        let is_misspelled = meant.is_some() || is_rest_of_name || takes_no_keys;
        let is_slip = is_misspelled || resembles_a_key(node, &names);
        // A later release does not add a key that looks like a slip.
        let is_certain_slip = if self.version.is_newer_patch() { is_misspelled } else { is_slip };
        if self.version.is_known() && is_certain_slip {
            return fault;
        }
        self.allow_for_later_releases(fault, node, is_slip)
    }

    /// Makes the fault of an unknown key less certain, as far as a release beyond the table may have that key.
    fn allow_for_later_releases(&self, mut fault: Fault, node: &Node, is_slip: bool) -> Fault {
        if self.version.is_fully_known() {
            return fault.only(Certainty::ForThisProxy);
        }
        let may_be_newer = !self.version.is_known() || self.version.is_newer_patch();
        if is_slip || !may_be_newer {
            return fault.unless_added_in(self.version, Certainty::Likely);
        }

        let checked = shown(self.version.last_checked());
        fault.message = format!("Traefik {checked} has no option {}", code(&node.name));
        fault.effect = Effect::Other(
            "If Traefik does not know a key, it rejects all the keys that come with it.",
        );
        fault
            .help("check the key in the documentation for your version of Traefik")
            .unless_added_in(self.version, Certainty::Possible)
    }

    /// Returns the fault of a key that only other releases have.
    fn other_release(&self, node: &Node, key: &Key) -> Fault {
        let path = self.path_to(node);
        let form = Form::of(&node.name_at);
        let next =
            key.releases.iter().map(|&[first, _]| first).find(|it| self.version.is_before(*it));

        let refuses =
            format!("Traefik {} does not start with {path}", self.version.major().unwrap_or(3));
        let lacks = format!("this version of Traefik does not have the option {path} yet");
        // Each of the two versions refuses the option of the other.
        let if_shared = |major: u32| match node.name_at.file() {
            Some(_) => format!("; if a Traefik {major} shares this file, edit a copy"),
            None => String::new(),
        };

        let (message, help) = match (key.name, next) {
            ("swarmmode", _) => (
                refuses,
                format!(
                    "use {} for all options of `providers.docker`, without `swarmMode`, and `@swarm` for `@docker`{}",
                    form.name("providers.swarm"),
                    if_shared(2)
                ),
            ),
            ("swarm", _) => (
                refuses,
                format!(
                    "run Traefik 3, or use {}{}",
                    form.name("providers.docker.swarmMode"),
                    if_shared(3)
                ),
            ),
            (_, Some(_)) if key.is_start_vague => {
                (lacks, "update Traefik, or remove the option".to_owned())
            }
            (_, Some(next)) => {
                (lacks, format!("update Traefik to {} or newer, or remove the option", shown(next)))
            }
            (_, None) => {
                let last = key.releases.last().map(|&[_, last]| shown(last)).unwrap_or_default();
                (
                    format!("Traefik has the option {path} only up to version {last}"),
                    "remove the option; Traefik's migration guide names its replacement".to_owned(),
                )
            }
        };
        self.refusal(node, message).help(help).only(Certainty::ForThisProxy)
    }
}

/// Returns the fault of a label that only a file of routes can have. It matters only if something uses it.
pub(super) fn only_in_files(node: &Node) -> Fault {
    let message = format!("Traefik ignores {} in labels", code(&node.name));
    Fault::new(Topic::Label, Effect::Other(""), &node.name_at, message)
        .help("define it in a dynamic configuration file, and refer to it as `NAME@file`")
        .only(Certainty::Possible)
}
