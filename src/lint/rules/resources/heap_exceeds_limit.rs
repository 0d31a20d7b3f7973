//! Detects a heap or cache size that doesn't fit within the service's memory limit.
//!
//! ## Why
//!
//! An application assumes that it can fill its whole heap or cache, and it needs some additional memory as well. If
//! the container reaches its memory limit first, the kernel kills the application.
//!
//! ## Example
//!
//! ```yaml bad
//! services:
//!   search:
//!     image: example/search:2.1
//!     environment: {JAVA_OPTS: -Xms512m -Xmx2g}
//!     deploy:
//!       resources:
//!         limits: {memory: 1G}
//! ```
//!
//! ## Fix
//!
//! Raise the memory limit well above the 2 GiB heap that `-Xmx2g` allows, or reduce the heap:
//!
//! ```yaml good
//! services:
//!   search:
//!     image: example/search:2.1
//!     environment: {JAVA_OPTS: -Xms512m -Xmx2g}
//!     deploy:
//!       resources:
//!         limits: {memory: 3G}
//! ```
//!
//! ## Source
//!
//! The manuals of the options: `java -Xmx`, `node --max-old-space-size`, `GOMEMLIMIT`, `maxmemory`,
//! `innodb-buffer-pool-size`, `shared_buffers`.

use swarm_plan_core::amount::{format_memory, memory_next_to};
use swarm_plan_core::source::Named;
use swarm_plan_core::source::Spanned;
use swarm_plan_core::stack::field::FieldValue;
use swarm_plan_core::stack::model::Text;
use swarm_plan_core::stack::{Service, Stack};

use crate::behavior::execution;
use crate::behavior::message_format::backticked;
use crate::rules::framework::diagnostic::Severity;
use crate::rules::framework::finding::Help;
use crate::rules::framework::rule::{Check, Group, Rule, RuleContext, RuleImpact};

/// Options that set the size of a heap or cache, each with its default unit in bytes.
const OPTIONS: &[(&str, i64)] = &[
    ("-Xmx", 1),
    ("--max-old-space-size", 1 << 20),
    ("--max_old_space_size", 1 << 20),
    ("--maxmemory", 1),
    ("--innodb-buffer-pool-size", 1),
    ("--innodb_buffer_pool_size", 1),
    ("shared_buffers", 8 << 10),
];

pub(crate) const RULE: Rule = Rule {
    id: "heap-exceeds-limit",
    summary: "heap or cache is larger than the memory limit",
    group: Group::Resources,
    severity: Severity::Warning,
    impact: RuleImpact::Breaks,
    check: Check::Service(check),
    ..Rule::DEFAULT
};

/// Compares the memory limit with each heap size in the variables and the command, such as `-Xmx2g` or
/// `GOMEMLIMIT`.
///
/// Variables from an `env_file` aren't checked.
fn check(service: &Named<Service>, _: &Stack, context: &mut RuleContext) {
    let FieldValue::Known(limit) = service.memory_limit() else { return };
    // A limit of 0 means that there is none.
    if limit.value <= 0 {
        return;
    }

    let variables = service.environment.iter().filter(|it| it.env_file.is_none());
    for variable in variables {
        let Some(value) = &variable.value else { continue };
        // An unknown word might be an option that sets another size.
        if value.place.is_unset() && value.split_whitespace().any(|it| it.starts_with("${")) {
            continue;
        }
        // `GOMEMLIMIT` is just a size, in bytes if it has no unit. Other variables, such as `JAVA_OPTS`, can hold
        // options.
        let heap = if variable.name.value == "GOMEMLIMIT" {
            size(&value.value, 1)
        } else {
            heap_size_in_words(value.value.split_whitespace())
        };
        report(value, heap, limit, context);
    }

    let words = execution::command_words(service);
    for (index, word) in words.iter().enumerate().filter(|(_, word)| is_size_option(word)) {
        // The size can be a word of its own after the option.
        let next = words.get(index + 1).map_or("", |it| it.value.as_str());
        report(word, heap_size_in_words([word.as_str(), next].into_iter()), limit, context);
    }
}

/// Reports the setting `at`, if the `size` in bytes that it gives a heap or a cache reaches the memory `limit`.
///
/// The help leaves room for the program's other memory: it suggests a limit of 1.5 times the size, or a size of three
/// quarters of the limit.
fn report(at: &Text, size: Option<i64>, limit: &Spanned<i64>, context: &mut RuleContext) {
    let Some(size) = size.filter(|it| *it >= limit.value) else { return };
    let message = if size == limit.value {
        format!("the heap or cache might use the whole memory limit of {}", format_memory(size))
    } else {
        format!(
            "the heap or cache can use {}, but the memory limit is {}",
            memory_next_to(size, limit.value),
            memory_next_to(limit.value, size)
        )
    };

    context
        .report_known_part(at, message)
        .note("When the container reaches the limit, the kernel kills the process.")
        .related(limit.span(), "the limit")
        .help(
            Help::from(format!(
                "increase the memory limit to about {}",
                format_memory(size.saturating_add(size / 2))
            ))
            .or(format!(
                "reduce {} to about {}",
                setting(at),
                format_memory(limit.value / 4 * 3)
            )),
        );
}

/// Names the option in `text` that sets the size.
fn setting(text: &str) -> String {
    match OPTIONS.iter().map(|(option, _)| *option).find(|it| text.contains(it)) {
        // Java does not start if the initial size is above the maximum.
        Some("-Xmx") => "`-Xmx` and any `-Xms`".to_owned(),
        option => backticked(option.unwrap_or("GOMEMLIMIT")),
    }
}

fn is_size_option(word: &str) -> bool {
    OPTIONS.iter().any(|(option, _)| word.starts_with(option))
}

/// Returns the size in bytes from the first option in `words` that sets one for a heap or a cache, such as `-Xmx2g`,
/// `--max-old-space-size=4096` or `--maxmemory 2gb`.
fn heap_size_in_words<'a>(words: impl Iterator<Item = &'a str>) -> Option<i64> {
    let mut words = words.peekable();
    while let Some(word) = words.next() {
        let Some((option, unit)) = OPTIONS.iter().find(|(option, _)| word.starts_with(option))
        else {
            continue;
        };

        let rest = &word[option.len()..];
        let value = rest.trim_prefix('=');
        let value = if value.is_empty() { words.peek()? } else { value };
        if let Some(size) = size(value, *unit) {
            return Some(size);
        }
    }
    None
}

/// Parses a size such as `2g`, `512MiB` or `4096` into bytes. A number without a suffix is
/// multiplied by `unit`.
fn size(text: &str, unit: i64) -> Option<i64> {
    let end = text.find(|c: char| !c.is_ascii_digit()).unwrap_or(text.len());
    let number: i64 = text[..end].parse().ok()?;
    let unit = match text[end..].to_ascii_lowercase().trim_end_matches("ib").trim_end_matches('b') {
        "" if end == text.len() => unit,
        "" => 1,
        "k" => 1 << 10,
        "m" => 1 << 20,
        "g" => 1 << 30,
        _ => return None,
    };
    number.checked_mul(unit)
}
