//! Checks a tree against the table of keys, as Traefik does when it decodes options, labels or a file.

use swarm_plan_core::image::releases::{ReleaseRange, TableCoverage};
use swarm_plan_core::image::traefik::{LAST_READ, TraefikKey, TraefikKeyScope, TraefikKeyType};

use crate::behavior::calls::config::traefik::tree::{
    TraefikNode, TraefikValue, boolean, has_unknown_part, nanoseconds,
};
use crate::behavior::message_format::{
    backticked, backticked_sorted_list, closest_spelling, is_slip_of_any,
};
use crate::behavior::traefik::fault::{FaultCertainty, FaultEffect, FaultTopic, TraefikFault};
use crate::behavior::traefik::form::OptionsSyntax;
use crate::behavior::traefik::placeholder;
use crate::behavior::traefik::version::{last_known, shown};

/// What a tree holds.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum TraefikTreeKind {
    Options,
    Labels,
    Routes,
}

impl TraefikTreeKind {
    /// Returns what happens if Traefik refuses it.
    pub(super) fn effect(self) -> FaultEffect {
        match self {
            Self::Options => FaultEffect::DoesNotStart,
            Self::Labels => FaultEffect::DropsService,
            Self::Routes => FaultEffect::DropsFile,
        }
    }
}

/// The result of decoding, besides the keys that the nodes get.
pub(super) struct Decoder {
    input: TraefikTreeKind,
    version: ReleaseRange,
    /// The names of the keys above the current one.
    path: Vec<&'static str>,
    pub faults: Vec<TraefikFault>,
    /// Whether a word that selects a key is unknown, so that any key may be set.
    pub is_open: bool,
}

/// Checks a `tree` of Traefik's options, labels or routes against the table of valid keys for this `version`. The
/// result has the faults.
///
/// Also links each valid key to its row in that table, and removes what has no effect, such as the section of
/// `--api=false`.
pub(super) fn decode(
    tree: &mut TraefikNode,
    input: TraefikTreeKind,
    version: ReleaseRange,
) -> Decoder {
    let mut decoder =
        Decoder { input, version, path: Vec::new(), faults: Vec::new(), is_open: false };
    decoder.children(
        tree,
        if input == TraefikTreeKind::Options {
            TraefikKey::options()
        } else {
            TraefikKey::routes()
        },
    );
    decoder
}

/// Says what values a type has.
fn expectation(kind: TraefikKeyType) -> &'static str {
    match kind {
        TraefikKeyType::Section => "a section, which takes keys and no value",
        TraefikKeyType::Switch => "a section, which `true` or any of its keys turns on",
        TraefikKeyType::Items => "a list of sections, which `[0]` numbers",
        TraefikKeyType::Text => "text",
        TraefikKeyType::List => "a list, with commas between its items",
        TraefikKeyType::Boolean => "`true` or `false`",
        TraefikKeyType::Integer => "an integer without a unit",
        TraefikKeyType::Number => "a number",
        TraefikKeyType::Duration => "a duration such as `30s`, `5m` or `24h`",
    }
}

/// Describes the type and the releases of a key, in Markdown.
pub fn describe(key: &TraefikKey) -> String {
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
fn has_word(key: &TraefikKey, node: &TraefikNode) -> bool {
    key.children.iter().any(|it| node.is(it.name) || has_word(it, node))
}

/// Whether an unknown word is a key elsewhere in the routes, or starts like one of the valid `names`.
fn resembles_a_key(node: &TraefikNode, names: &[&str]) -> bool {
    let start = node.name.get(..5).map(str::to_ascii_lowercase);
    has_word(TraefikKey::routes(), node)
        || start.is_some_and(|start| names.iter().any(|it| it.starts_with(&start)))
}

/// Returns the valid word that an unknown one was probably meant to be.
fn meant(node: &TraefikNode, parent: &TraefikKey, names: &[&str]) -> Option<String> {
    let word = node.name.to_ascii_lowercase();
    let sections = parent.children.iter().filter(|it| names.contains(&it.name));
    let holders: Vec<_> = sections.filter(|it| it.names.contains(&word.as_str())).collect();
    let holder = holders.iter().find(|it| it.name == "server" || holders.len() == 1);
    let near = closest_spelling(&word, names.iter().copied()).map(str::to_owned);
    near.or_else(|| Some(format!("{}.{}", holder?.name, node.name)))
}

impl Decoder {
    /// Whether this kind of input has the `key`. Some keys exist only in labels, and some everywhere else.
    fn input_has(&self, key: &TraefikKey) -> bool {
        key.scope
            != if self.input == TraefikTreeKind::Labels {
                TraefikKeyScope::NotLabels
            } else {
                TraefikKeyScope::Labels
            }
    }

    /// Checks the children of `node` against the keys that Traefik allows below `key`, and records a fault for each
    /// that it doesn't. Removes the children that have no effect, or whose key a variable hides.
    fn children(&mut self, node: &mut TraefikNode, key: &'static TraefikKey) {
        // `*` means that the user names the children, as below `routers`.
        let has_user_chosen_names = key.names == ["*"];
        node.children.retain_mut(|child| {
            // Traefik drops a key without a value before it decodes a file.
            if child.value == TraefikValue::Null {
                return false;
            }
            // A name with a variable could become any key, so `is_open` records that anything may be set. Only a name
            // such as that of `routers.${NAME}.rule` is harmless, because the keys below it can still be checked.
            if has_unknown_part(&child.name)
                && (!has_user_chosen_names || child.children.is_empty())
            {
                self.is_open = true;
                return false;
            }

            // The name is empty after a stray dot, as in `routers..rule`.
            match key.child(&child.name).filter(|it| self.input_has(it) && !child.name.is_empty()) {
                Some(child_key) if !child_key.is_missing_in(self.version) => {
                    return self.decode_node(child, child_key);
                }
                Some(child_key) => self.faults.push(self.other_release_fault(child, child_key)),
                // The section can have keys that our table doesn't list.
                None if key.is_open => {}
                None => self.faults.push(self.unknown_key_fault(child, key)),
            }
            true
        });
    }

    /// Checks a `node` of the user's labels, options or files against `key`, its row in the table of Traefik's keys,
    /// and then checks the nodes below it. Mistakes are added to `self.faults`.
    ///
    /// Returns `false` if the node has no effect and must be removed from the tree, as for `--api=false`. Later steps
    /// then only see what Traefik uses.
    fn decode_node(&mut self, node: &mut TraefikNode, key: &'static TraefikKey) -> bool {
        node.key = Some(key);
        if key.scope == TraefikKeyScope::Files && self.input == TraefikTreeKind::Labels {
            self.faults.push(only_in_files(node));
            return false;
        }

        // Traefik drops a key without a value before it decodes a file.
        node.children.retain(|it| it.value != TraefikValue::Null);
        // A switch is a section that a value can also turn on or off, such as `tls=true`.
        if key.kind == TraefikKeyType::Switch && self.is_off(node) {
            return false;
        }

        self.path.push(key.name);
        match key.kind {
            // A list of sections, such as `domains[0].main`.
            TraefikKeyType::Items => self.items(node, key),
            TraefikKeyType::Section if node.children.is_empty() => {
                self.check_empty_section(node, key);
            }
            TraefikKeyType::Section | TraefikKeyType::Switch => self.children(node, key),
            // Traefik ignores what is below a list or below the name of a header.
            _ if key.kind == TraefikKeyType::List || key.name == "*" => {}
            // The other keys take a value. If such a node has keys below it instead, `children` reports those.
            _ if node.children.is_empty() => self.check_value(node, key),
            _ => self.children(node, key),
        }
        self.path.pop();
        true
    }

    /// Checks a `node` whose `key` takes a list of sections, as in `tls.domains[0].main=example.com`, and then each of
    /// its items.
    fn items(&mut self, node: &mut TraefikNode, key: &'static TraefikKey) {
        let is_item = |it: &TraefikNode| it.name.starts_with('[');
        // The two mistakes are a key without an index, `domains.main=…`, and a plain value, `domains=example.com`.
        let lacks_index = !node.children.iter().all(is_item);
        let has_plain_value = !node.is_unknown() && !node.items().is_empty();
        if lacks_index || has_plain_value {
            let message =
                format!("Traefik needs a list of sections for {}", backticked(&node.name));
            let name = &node.name;
            let first = key.names.first().unwrap_or(&"");
            // A file has real lists, while a label or a flag needs an index.
            let help = match node.name_at.file() {
                Some(_) => format!("make each item a section with a key such as `{first}`"),
                None => format!("write `{name}[0].{first}`"),
            };
            let effect = FaultEffect::Other("Traefik ignores the values.");
            self.faults.push(
                TraefikFault::new(FaultTopic::Value, effect, &node.name_at, message).help(help),
            );
        }

        for item in node.children.iter_mut().filter(|it| is_item(it)) {
            self.children(item, key);
        }
    }

    fn is_off(&mut self, node: &TraefikNode) -> bool {
        let is_on = |it: &&str| it.is_empty() || it.eq_ignore_ascii_case("true");
        let Some(text) = node.text().filter(|it| !is_on(it)) else { return false };
        if boolean(text) != Some(false) && !matches!(text, "no" | "off") {
            let message =
                format!("{} turns Traefik's {} off", backticked(text), backticked(&node.name));
            let effect = FaultEffect::Other("Traefik also ignores all keys of the section.");
            let fault = TraefikFault::new(FaultTopic::Value, effect, &node.value_at, message);
            self.faults.push(fault.help("write `true`, or set only keys of the section"));
        }
        true
    }

    /// Reports a section that has no keys below it.
    ///
    /// For example, the label `traefik.http.routers.web=x` ends at the router's name, and so sets nothing.
    fn check_empty_section(&mut self, node: &TraefikNode, key: &TraefikKey) {
        // The key `*` stands for a name that the user chooses.
        let is_user_chosen_name = key.name == "*";
        let is_harmless = is_user_chosen_name && self.input != TraefikTreeKind::Labels;
        // Not reported: a section that takes keys beyond our table (`is_open`), a node whose value comes from an
        // unknown variable, and a name without keys in options or files. The last is only a mistake in a label.
        if key.is_open || node.is_unknown() || is_harmless {
            return;
        }

        let name = backticked(&node.name);
        let (effect, message) = if is_user_chosen_name {
            (
                FaultEffect::Other("Traefik ignores the value."),
                format!("Traefik takes {name} for a name, and no key follows it"),
            )
        } else {
            (self.input.effect(), format!("Traefik needs keys below {name}"))
        };

        // In a file, the section can look filled, because keys without a value were dropped before this check.
        // Elsewhere, the help says what can follow: a name of the user's choice, or one of the section's keys.
        let help = match key.names[..] {
            _ if node.name_at.file().is_some() => {
                format!(
                    "remove {name}, or add a key with a value; one without a value does not count"
                )
            }
            ["*"] => "add a name with its keys, or remove this".to_owned(),
            _ => format!("add one of {}", backticked_sorted_list(key.names.iter().copied())),
        };
        self.faults
            .push(TraefikFault::new(FaultTopic::Value, effect, &node.name_at, message).help(help));
    }

    /// Adds a fault if the value of a node doesn't have the type of its key, such as `yes` for a boolean.
    ///
    /// Traefik then usually refuses the whole input. With a wrong option it doesn't start, and with a wrong label it
    /// drops the service. `self.input.effect()` says which.
    fn check_value(&mut self, node: &TraefikNode, key: &TraefikKey) {
        // Traefik 2 decodes any text for some keys, so a wrong value does not make it refuse the whole input.
        // `Other("")` is an effect that leaves the routers working, and has no note.
        let is_parsed_later = key.is_text_in_2 && !self.version.is_since([3, 0, 0]);
        let effect = if is_parsed_later { FaultEffect::Other("") } else { self.input.effect() };
        // A placeholder that nothing fills in gets a more specific fault.
        if key.kind != TraefikKeyType::Text
            && let Some(fault) = placeholder::check(node, effect)
        {
            return self.faults.push(fault);
        }

        let Some(text) = node.text() else { return };
        // Traefik 2 needs a unit in the `interval` and `timeout` of a health check: `10s` is valid, and a bare `10` is
        // not. `flushInterval` is parsed later too, but is exempt.
        let needs_unit =
            is_parsed_later && self.version.major() == Some(2) && key.name != "flushinterval";
        let fits = match key.kind {
            TraefikKeyType::Boolean => boolean(text).is_some(),
            TraefikKeyType::Integer => text.parse::<i64>().is_ok(),
            TraefikKeyType::Number => text.parse::<f64>().is_ok(),
            TraefikKeyType::Duration
                if needs_unit && text.parse::<u64>().is_ok_and(|it| it > 0) =>
            {
                false
            }
            TraefikKeyType::Duration => nanoseconds(text).is_some(),
            _ => true,
        };

        if !fits {
            let value =
                if text.is_empty() { "an empty value".to_owned() } else { backticked(text) };
            let message = format!("Traefik does not accept {value} for {}", backticked(&node.name));
            let fault = TraefikFault::new(FaultTopic::Value, effect, &node.value_at, message);
            // The versions treat such a key differently, so the fault doesn't hold for every Traefik.
            let fault = fault.only_if(key.is_text_in_2, FaultCertainty::ForThisProxy);
            self.faults.push(fault.help(format!("write {}", expectation(key.kind))));
        }
    }

    /// Returns the path of a node for a message, with `NAME` for the names that the user chose.
    fn path_to(&self, node: &TraefikNode) -> String {
        let above = self.path.iter().map(|it| if *it == "*" { "NAME" } else { it });
        // A flag that lacks `=` has its value in its name.
        let own = node.name.split([' ', ':']).next().unwrap_or_default();
        backticked(&above.chain([own]).collect::<Vec<_>>().join("."))
    }

    /// Starts the fault about a key that does not exist. `message` is for options and files.
    fn refusal(&self, node: &TraefikNode, message: String) -> TraefikFault {
        let word =
            if node.name.is_empty() { "a stray dot".to_owned() } else { backticked(&node.name) };
        let (topic, message) = match self.input {
            TraefikTreeKind::Labels => (
                FaultTopic::Label,
                format!("Traefik ignores all labels of this service because of {word}"),
            ),
            TraefikTreeKind::Options => (FaultTopic::Option, message),
            TraefikTreeKind::Routes => (FaultTopic::File, message),
        };
        TraefikFault::new(topic, self.input.effect(), &node.name_at, message).in_known_part()
    }

    /// Returns the names of the keys below `parent` that this version reads from this input.
    fn valid_names(&self, parent: &TraefikKey) -> Vec<&'static str> {
        let valid = parent
            .children
            .iter()
            .filter(|it| self.input_has(it) && !it.is_missing_in(self.version));
        let valid = valid.filter(|it| {
            self.input != TraefikTreeKind::Labels || it.scope != TraefikKeyScope::Files
        });
        valid.map(|it| it.name).collect()
    }

    /// Returns the fault of a node that is no key of `parent` in any known release.
    ///
    /// The key is either a typo, such as `entrypoint` for `entrypoints`, or an option of a release that is newer than
    /// our table of keys. The further the proxy can be beyond the table, the more evidence a typo needs. Without
    /// it, `allow_for_later_releases` lowers its certainty.
    fn unknown_key_fault(&self, node: &TraefikNode, parent: &TraefikKey) -> TraefikFault {
        let path = self.path_to(node);
        // A valid key with the wrong separator, as in `- "traefik.enable: true"`.
        if let Some((key, _)) = node.name.split_once([' ', ':'])
            && parent.child(key).is_some()
        {
            let fault = self.refusal(node, format!("Traefik needs `=` right after {path}"));
            return fault.help("write `NAME=VALUE`, without spaces");
        }

        // Check whether the key is merely in the wrong place: below one that takes a value, or after a name with a dot.
        let names = self.valid_names(parent);
        let meant = meant(node, parent, &names);
        let takes_no_keys = matches!(names[..], [] | ["*"]);
        // In `routers.my.app.rule`, Traefik takes `app` for a key of the router `my`.
        let follows_name = self.path.last() == Some(&"*");
        let is_last_key =
            |it: &TraefikNode| it.children.is_empty() && parent.child(&it.name).is_some();
        let is_rest_of_name = follows_name && node.all().into_iter().any(is_last_key);

        let help = if takes_no_keys {
            "remove this part of the key".to_owned()
        } else if is_rest_of_name {
            "write the name before the key without dots".to_owned()
        } else {
            format!(
                "replace {} with one of {}",
                backticked(&node.name),
                backticked_sorted_list(names.iter().copied())
            )
        };
        let fault = self.refusal(node, format!("Traefik has no option {path}"));
        let fault = fault.help(help).with_spelling_suggestion(&node.name, meant.as_deref());

        // A slip is one wrong letter, or one missing section as in `loadbalancer.port`. No release adds such a key.
        let is_slip = is_slip_of_any(&node.name, names.iter().copied())
            || meant.as_ref().is_some_and(|it| it.contains('.'));
        // A key of routes that appears in the wrong section is misplaced too. That doesn't hold for options, because
        // patches have added some with such names, such as `minVersion`.
        let is_key_elsewhere =
            self.input != TraefikTreeKind::Options && has_word(TraefikKey::routes(), node);
        let is_misplaced = is_rest_of_name || takes_no_keys || is_key_elsewhere;
        let looks_like_typo =
            is_slip || is_misplaced || meant.is_some() || resembles_a_key(node, &names);
        // A release that is newer than our table may have added the key. A patch adds few keys, and a new series many.
        let is_certain_typo = match self.version.coverage(&LAST_READ) {
            TableCoverage::Complete => looks_like_typo,
            TableCoverage::LaterPatch => is_slip || is_misplaced,
            TableCoverage::LaterSeries => is_slip,
        };
        if is_certain_typo {
            return fault;
        }
        self.allow_for_later_releases(fault, node, looks_like_typo)
    }

    /// Makes the `fault` of an unknown key less certain, because the key may be no typo: a release that is newer than
    /// our table of keys may have added it.
    fn allow_for_later_releases(
        &self,
        mut fault: TraefikFault,
        node: &TraefikNode,
        looks_like_typo: bool,
    ) -> TraefikFault {
        let coverage = self.version.coverage(&LAST_READ);
        // The table has every release that this image can mean, so only another Traefik could accept the key.
        if coverage == TableCoverage::Complete {
            return fault.cap_certainty(FaultCertainty::ForThisProxy);
        }
        // Few patches add a key, and a tag such as `v3.7` doesn't show that its user waits for one.
        let follows_patches =
            coverage == TableCoverage::LaterPatch && !matches!(self.version, ReleaseRange::One(_));
        if looks_like_typo || follows_patches {
            return fault.unless_added_in(self.version, FaultCertainty::Likely);
        }

        // The key may well be new, so only say what we know: the last release in the table lacks it.
        let checked = shown(last_known(self.version));
        fault.message = format!("Traefik {checked} has no option {}", backticked(&node.name));
        fault.effect = FaultEffect::Other(
            "If Traefik does not know a key, it rejects all the keys that come with it.",
        );
        fault
            .help("check the key in the documentation for your version of Traefik")
            .unless_added_in(self.version, FaultCertainty::Possible)
    }

    /// Returns the fault of a key that only other releases have.
    ///
    /// The options for Swarm get their own help: Traefik 2 has `providers.docker.swarmMode`, and Traefik 3 has
    /// `providers.swarm`. Any other key is either too new for this version, or has been removed.
    fn other_release_fault(&self, node: &TraefikNode, key: &TraefikKey) -> TraefikFault {
        let path = self.path_to(node);
        let form = OptionsSyntax::of(&node.name_at);
        let added_in =
            key.releases.iter().map(|&[first, _]| first).find(|it| self.version.is_before(*it));

        let no_start_message =
            format!("Traefik {} does not start with {path}", self.version.major().unwrap_or(3));
        let too_new_message =
            format!("this version of Traefik does not have the option {path} yet");
        // Each of the two versions refuses the option of the other.
        let shared_file_hint = |major: u32| match node.name_at.file() {
            Some(_) => format!("; if a Traefik {major} shares this file, edit a copy"),
            None => String::new(),
        };

        let (message, help) = match (key.name, added_in) {
            ("swarmmode", _) => (
                no_start_message,
                format!(
                    "use {} for all options of `providers.docker`, without `swarmMode`, and `@swarm` for `@docker`{}",
                    form.name("providers.swarm"),
                    shared_file_hint(2)
                ),
            ),
            ("swarm", _) => (
                no_start_message,
                format!(
                    "run Traefik 3, or use {}{}",
                    form.name("providers.docker.swarmMode"),
                    shared_file_hint(3)
                ),
            ),
            // The table doesn't know exactly which release added the key, so the help names none.
            (_, Some(_)) if key.is_start_vague => {
                (too_new_message, "update Traefik, or remove the option".to_owned())
            }
            (_, Some(added_in)) => (
                too_new_message,
                format!("update Traefik to {} or newer, or remove the option", shown(added_in)),
            ),
            (_, None) => {
                let last = key.releases.last().map_or_default(|&[_, last]| shown(last));
                (
                    format!("Traefik has the option {path} only up to version {last}"),
                    "remove the option; Traefik's migration guide names its replacement".to_owned(),
                )
            }
        };
        self.refusal(node, message).help(help).cap_certainty(FaultCertainty::ForThisProxy)
    }
}

/// Returns the fault of a label that only a file of routes can have. It matters only if something uses it.
pub(super) fn only_in_files(node: &TraefikNode) -> TraefikFault {
    let message = format!("Traefik ignores {} in labels", backticked(&node.name));
    TraefikFault::new(FaultTopic::Label, FaultEffect::Other(""), &node.name_at, message)
        .help("define it in a dynamic configuration file, and refer to it as `NAME@file`")
        .cap_certainty(FaultCertainty::Possible)
}
