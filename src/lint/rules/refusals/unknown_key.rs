//! The message and the help for a key that neither Docker nor Compose knows.

use swarm_plan_core::source::Span;
use swarm_plan_core::stack::check::{Segment, Violation};
use swarm_plan_core::stack::keys::{self, NEWEST, Record, SERVICE};

use crate::behavior::message_format::{
    backticked, backticked_sorted_list, did_you_mean_help, spelling_fix_title,
};
use crate::rules::framework::edit::{Patch, YamlCursor};
use crate::rules::framework::finding::Help;
use crate::rules::framework::rule::RuleContext;
use crate::rules::refusals::expected::{ANY, has_mostly_keys_of, resembles};
use crate::rules::refusals::meant_key::{KeyHome, nearest, similar};
use crate::rules::refusals::{FindingWording, specification, words};

/// The maximum number of valid keys that the help lists.
const LISTED: usize = 10;

/// Describes a key that Docker does not know. Removing it is the last choice, because its author wanted some effect.
///
/// `record` has the keys that are valid here. The best guess is a typo of one of them, and the next a key that
/// belongs at another level. Weaker guesses get no fix.
pub(super) fn describe(
    span: Span,
    key: &str,
    record: &Record,
    violation: &Violation,
    context: &RuleContext,
) -> FindingWording {
    let message = format!("unknown key {}{}", backticked(key), location(violation));

    if let Some(meant) = nearest(key, record) {
        // Stack files have the version 3.x. A key such as `apiVersion: v1` belongs to another format, so the fix only
        // renames a key to `version` if its value has a 3.
        let site = context
            .editable_entry_at(span)
            .filter(|it| meant != "version" || it.as_written().contains('3'));
        let patch = site.and_then(|it| it.rename(meant));
        return words(message, did_you_mean_help(meant))
            .spelling_fix(Patch::risky(patch, spelling_fix_title(Some(meant))));
    }

    // A home is a place where the key is valid, such as `deploy` for `replicas`. Only the user can choose among
    // several.
    let site = context.readonly_entry_at(span);
    let homes = site.as_ref().map_or_default(KeyHome::likeliest);
    if let Some(site) = site.as_ref().filter(|_| !homes.is_empty()) {
        let fix = match &homes[..] {
            [home] => {
                let patch = context.editable_entry_at(span).and_then(|it| home.patch(&it));
                Patch::risky(patch, format!("use {}", backticked(&home.dotted())))
            }
            _ => None,
        };
        let choices = homes.iter().map(|home| move_to(home, key, site));
        return words(message, choices.fold(Help::default(), Help::or)).fix(fix);
    }

    let help = similar(key, record)
        .map(|it| did_you_mean_help(it).into())
        .or_else(|| help_from_appearance(key, record, violation, site.as_ref()?))
        .map_or_else(|| without_guess(key, record), |it: String| it.into());
    words(message, help)
}

/// Returns the words that say where the key is, with a leading space.
fn location(violation: &Violation) -> String {
    match violation.path.as_slice() {
        [Segment::Key(top), Segment::Key(name)] if top == "services" => {
            format!(" in service {}", backticked(name))
        }
        path => specification::last_key(path)
            .map_or(String::new(), |it| format!(" in {}", backticked(it))),
    }
}

/// Returns the advice to move the `key` at `site` to its `home`.
fn move_to(home: &KeyHome, key: &str, site: &YamlCursor) -> String {
    let key = backticked(key);
    let place = backticked(&home.dotted());
    // Without a parent in the path, a new spelling would look like the only change.
    let is_outermost = !home.dotted().contains('.');
    let form = if home.needs_list(site.node()) { ", as an item of a list" } else { "" };

    if home.is_taken() {
        format!("merge {key} into the existing {place}{form}")
    } else if home.is_misspelled() && is_outermost {
        let parent = site.up().and_then(|it| it.key()).map(|it| backticked(&it.text));
        let step = parent.map_or_default(|it| format!(", and move it out of {it}"));
        format!("replace {key} with {place}{form}{step}")
    } else if home.is_misspelled() {
        format!("replace {key} with {place}{form}")
    } else {
        format!("move {key} to {place}{form}")
    }
}

/// Guesses what an unknown `key` was meant to be from how it looks. For example, `DB_HOST: db` directly under a service
/// belongs in `environment`, and a key with dots is probably a label.
///
/// `record` has the keys that are valid in this mapping, and `site` is the entry. Returns `None` without a guess.
fn help_from_appearance(
    key: &str,
    record: &Record,
    violation: &Violation,
    site: &YamlCursor,
) -> Option<String> {
    let name = backticked(key);
    let value = site.node();
    let is_scalar = value.as_map().is_none() && value.as_list().is_none();
    let is_variable = key.starts_with(|it: char| it.is_ascii_uppercase())
        && !key.contains(|it: char| it.is_lowercase());

    if violation.path.is_empty() {
        return at_top_level(key, site);
    }
    // A mapping that accepts `template_driver` declares a config or a secret, whose content can't be written inline.
    if record.key("template_driver").is_some() && ["data", "inline", "text", "value"].contains(&key)
    {
        return Some(format!("write the content into a file, and replace {name} with `file`"));
    }
    if is_scalar && is_variable && record.key("environment").is_some() {
        return Some(format!("move {name} to `environment`"));
    }
    if is_scalar && key.contains('.') && record.key("labels").is_some() {
        // In a swarm, Traefik reads the labels of the service, and not those of its containers.
        let labels = if key.starts_with("traefik.") { "deploy.labels" } else { "labels" };
        return Some(format!("move {name} to `{labels}`"));
    }
    None
}

/// Guesses what an unknown top-level `key` is for, and returns advice. It may hold an anchor, belong inside a service
/// or another object, or be a whole service.
fn at_top_level(key: &str, site: &YamlCursor) -> Option<String> {
    let name = backticked(key);
    let value = site.node();

    // Assume that a key with an anchor, as in `defaults: &defaults`, only exists for reuse. It needs the prefix `x-`.
    if site.has_anchor() {
        return Some(format!("rename {name} to {}, which Docker ignores", extension(key)));
    }
    // A place is a path where the key is valid, such as `services.*.deploy`. Its `*` (`ANY`) is shown as `NAME`, so
    // skip a path with a second `*`, which can be a list item. The value must also resemble what belongs there.
    let is_home = |place: &&String| {
        let path: Vec<_> = place.split('.').collect();
        !path.iter().skip(2).any(|it| *it == ANY) && resembles(value, &path)
    };
    let places = keys::places(key, NEWEST);
    // Of several places, the least nested one wins.
    if let Some(place) = places.iter().filter(is_home).min_by_key(|it| it.matches('.').count()) {
        return Some(format!("move {name} to `{}`", place.replace(ANY, "NAME")));
    }

    let is_service = value.get("image").is_some() && has_mostly_keys_of(&SERVICE, value);
    is_service.then(|| format!("move {name} under `services`"))
}

/// Returns advice for a key that resembles no valid one.
fn without_guess(key: &str, record: &Record) -> Help {
    let name = backticked(key);
    let valid: Vec<_> = record.known(NEWEST).map(|it| it.name).collect();

    if valid.len() <= LISTED {
        Help::from(format!("use a key that Docker accepts here: {}", backticked_sorted_list(valid)))
            .or(format!("remove {name}"))
    } else if record.is_extension("x-", NEWEST) {
        Help::from(format!("rename {name} to {} to keep it as a note", extension(key)))
            .or(format!("remove {name}"))
    } else {
        format!("remove {name}").into()
    }
}

fn extension(key: &str) -> String {
    backticked(&format!("x-{}", key.trim_start_matches(['.', '_'])))
}
