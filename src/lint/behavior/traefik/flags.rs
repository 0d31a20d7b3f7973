//! Reads Traefik's options from its command and from its variables.

use std::sync::Arc;

use swarm_plan_core::image::traefik::{TraefikKey, TraefikKeyType};
use swarm_plan_core::stack::Service;
use swarm_plan_core::stack::field::could_start_with;
use swarm_plan_core::stack::model::Text;

use crate::behavior::calls::config::traefik::tree::{
    MAX_SETTINGS, TraefikLocation, TraefikNode, TraefikOrigin, TraefikValue, has_unknown_part,
};
use crate::behavior::execution;
use crate::behavior::message_format::backticked;
use crate::behavior::services::{command_line, has_unknown_variable};
use crate::behavior::traefik::fault::{FaultEffect, FaultTopic, TraefikFault};

/// The options of one source, before they are decoded.
#[derive(Default)]
pub(super) struct RawOptions {
    pub tree: TraefikNode,
    pub faults: Vec<TraefikFault>,
    /// Whether there may be more options.
    pub is_open: bool,
    /// Whether another program starts Traefik, so that the options may not be Traefik's.
    pub is_wrapped: bool,
}

/// Returns the words of any command that start with `--`, in lowercase and without the dashes.
pub fn arguments(service: &Service) -> impl Iterator<Item = (String, Text)> {
    let words = execution::command_words(service).into_iter().filter(|it| it.starts_with("--"));
    words.map(|it| (it.trim_start_matches('-').to_ascii_lowercase(), it))
}

/// Whether a word of a command is Traefik itself, or the entrypoint of its image.
fn is_program(word: &str) -> bool {
    !word.starts_with('-') && (word.ends_with("traefik") || word == "/entrypoint.sh")
}

/// Whether a word is a flag, or would be one of Traefik's if it had dashes.
fn is_option(word: &str) -> bool {
    word.starts_with('-')
        || word.split_once('=').is_some_and(|(name, _)| TraefikKey::options().find(name).is_some())
}

/// Returns the path of the option that a variable sets, given its name after `TRAEFIK_`.
fn option_path(variable: &str) -> String {
    let path = variable.to_ascii_lowercase().replace('_', ".");
    if let Some((start, rest)) = path.split_once(".domains.")
        && let Some((index, end)) = rest.split_once('.')
    {
        return format!("{start}.domains[{index}].{end}");
    }
    path
}

impl RawOptions {
    pub(super) fn of_command(service: &Service) -> Self {
        let words: Vec<_> = command_line(service).skip_while(|it| is_program(it)).collect();
        let is_wrapped = words.first().is_some_and(|it| !is_option(it));
        let is_open = is_wrapped || words.len() > MAX_SETTINGS;

        let mut own = Self { is_open, is_wrapped, ..Self::default() };
        if is_wrapped {
            let parsed = execution::command_words(service);
            own.read_flags(parsed.iter().filter(|it| it.starts_with("--") && it.len() > 2));
        } else {
            own.read_flags(words.into_iter());
        }
        own
    }

    /// Reads the arguments of Traefik's command, such as `--api.insecure=true`, into the tree of options.
    fn read_flags<'w>(&mut self, words: impl Iterator<Item = &'w Text>) {
        let locate = |word: &Text| TraefikLocation {
            place: word.place,
            origin: TraefikOrigin::Flag(Arc::from(word.as_str())),
        };
        let words: Vec<_> = words.take(MAX_SETTINGS).map(|it| (it.as_str(), locate(it))).collect();

        if let Some((first, at)) = words.first()
            && !first.starts_with('-')
        {
            let message = "Traefik takes this option for a command, because it has no dashes";
            let fault =
                TraefikFault::new(FaultTopic::Option, FaultEffect::DoesNotStart, at, message);
            self.faults.push(fault.help("start it with `--`").in_known_part());
            // The other words stay unread, so don't report the options that they set as missing.
            self.is_open = true;
            return;
        }

        let mut rest = &words[..];
        while let [(word, at), after @ ..] = rest {
            let used = self.read_flag(word, at, after);
            rest = &after[used..];
        }
    }

    /// Reads one `word` of Traefik's command into the tree of options, as `--name=value`, `--name value` or `--name`.
    ///
    /// `at` is its location, and `after` has the remaining words. Returns how many of those are used up, such as 1 for
    /// `--log.level DEBUG`.
    fn read_flag(
        &mut self,
        word: &str,
        at: &TraefikLocation,
        after: &[(&str, TraefikLocation)],
    ) -> usize {
        let flag = word.strip_prefix("--").or_else(|| word.strip_prefix('-'));
        let Some(flag) = flag.filter(|it| !it.is_empty()) else {
            return self.read_stray_word(word, at, after);
        };
        if let Some((name, value)) = flag.split_once('=') {
            // A fault in the name holds for any value, so an unknown one is no part of the name's location.
            let mut name_at = at.clone();
            if has_unknown_part(value) {
                name_at.origin = TraefikOrigin::Flag(word[..word.len() - value.len() - 1].into());
            }
            self.set(name, &name_at, value, at);
            return 0;
        }

        // Without `=`, an option that needs a value takes the next word, and a boolean or a section doesn't.
        // `needs_value` is `None` for an unknown option, which is taken to own the next word unless that starts with
        // `--`.
        let needs_value = TraefikKey::options()
            .find(flag)
            .map(|it| it.is_value() && it.kind != TraefikKeyType::Boolean);
        let next = after.first().filter(|(next, _)| !next.starts_with("--"));
        match (needs_value, next) {
            (Some(true) | None, Some((value, value_at))) => {
                self.set(flag, at, value, value_at);
                return 1;
            }
            // The value is missing. If another option follows, as in `--log.level --api`, Traefik uses that up as the
            // value, so it is skipped here too.
            (Some(true), None) => {
                let effect = match after {
                    [] => FaultEffect::DoesNotStart,
                    _ => FaultEffect::Other("Traefik treats the next option as the value."),
                };
                let message = format!("Traefik needs a value for {}", backticked(flag));
                self.faults.push(
                    TraefikFault::new(FaultTopic::Value, effect, at, message).help("add `=VALUE`"),
                );
                return after.len().min(1);
            }
            // A flag without a value, such as `--api`, turns its option on.
            _ => self.set(flag, at, "true", at),
        }
        0
    }

    /// Handles a `word` of Traefik's command that is no flag, such as `api.insecure=true`. Traefik ignores it and the
    /// words `after` it, which is a fault if that loses an option.
    ///
    /// Returns how many of the later words are to be skipped.
    fn read_stray_word(
        &mut self,
        word: &str,
        at: &TraefikLocation,
        after: &[(&str, TraefikLocation)],
    ) -> usize {
        let section = word.split(['=', '.']).next().unwrap_or(word);
        if TraefikKey::options().child(section).is_some() {
            let others = if after.is_empty() { "" } else { " and all after it" };
            let message = format!("Traefik ignores this option{others}, because it has no dashes");
            let fault =
                TraefikFault::new(FaultTopic::IgnoredOptions, FaultEffect::Other(""), at, message);
            self.faults.push(fault.help("start it with `--`").in_known_part());
        } else if at.place.is_interpolated() || has_unknown_part(word) {
            // The deploy may turn it into a flag.
            self.is_open = true;
            return 0;
        } else if after.iter().any(|(later, _)| later.starts_with("--")) {
            let message = "Traefik ignores the options after this word, which is no option";
            let fault =
                TraefikFault::new(FaultTopic::IgnoredOptions, FaultEffect::Other(""), at, message);
            self.faults.push(fault.help("write each option as `--NAME=VALUE`"));
        }
        after.len()
    }

    /// Stores the `value` of the option `name`, such as `log.level`, with the locations of both. A repeated option
    /// replaces its earlier value, unless it is a list, which grows.
    fn set(
        &mut self,
        name: &str,
        name_at: &TraefikLocation,
        value: &str,
        value_at: &TraefikLocation,
    ) {
        // An option that is given again keeps its first spelling. `insert` would keep the one that sorts first, and
        // lowercase sorts last.
        let path = if self.tree.has(name) { name.to_ascii_lowercase() } else { name.to_owned() };
        let node = self.tree.insert(&path, name_at);
        node.value = match node.written() {
            // A wrapper such as `sh -c` replaces variables and commands. `${…}` marks the value as unknown.
            _ if self.is_wrapped && value.contains(['$', '`']) => TraefikValue::of("${…}"),
            earlier
                if !earlier.is_empty()
                    && TraefikKey::options()
                        .find(name)
                        .is_some_and(|it| it.kind == TraefikKeyType::List) =>
            {
                TraefikValue::of(&format!("{earlier},{value}"))
            }
            _ => TraefikValue::of(value),
        };
        node.value_at = value_at.clone();
    }

    /// Reads the options that a service gives Traefik in environment variables, such as `TRAEFIK_API_INSECURE`. A
    /// variable counts only if its name goes on with a section of the options, here `API`.
    pub(super) fn of_variables(service: &Service) -> Self {
        // There may be more options if a variable is not read, or has a name such as `TRAEFIK_${OPTION}`.
        let is_open = has_unknown_variable(service)
            || service.environment.len() > MAX_SETTINGS
            || service.environment.iter().any(|it| could_start_with(&it.name, "TRAEFIK_"));
        let mut written = Self { is_open, ..Self::default() };

        for variable in service.environment.iter().take(MAX_SETTINGS) {
            let Some(name) = variable.name.strip_prefix("TRAEFIK_") else { continue };
            // Traefik takes `configFile` only from its command.
            let is_section =
                |it: &&str| *it != "configfile" && name.starts_with(&it.to_ascii_uppercase());

            if let Some(value) = &variable.value
                && TraefikKey::options().names.iter().any(is_section)
            {
                let name_at = TraefikLocation::at(variable.name.place);
                written.set(&option_path(name), &name_at, value, &TraefikLocation::at(value.place));
            } else {
                // A variable that names a section may still set an option: its name is in mixed case, or it has no
                // value and takes one from the shell.
                let first = name.split('_').next().unwrap_or(name);
                written.is_open |= TraefikKey::options().child(first).is_some();
            }
        }
        written
    }
}
