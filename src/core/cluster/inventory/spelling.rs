//! What people write in an inventory for what is meant: other letters, units and words.

/// Other names of keys.
const KEYS: [(&str, &str); 5] = [
    ("cpu", "cpus"),
    ("cores", "cpus"),
    ("ram", "memory"),
    ("mem", "memory"),
    ("name", "hostname"),
];

/// Other words for a state, an availability or a role, as Docker's lists of nodes have them.
const WORDS: [(&str, &str); 6] = [
    ("drained", "drain"),
    ("draining", "drain"),
    ("paused", "pause"),
    ("leader", "manager"),
    ("reachable", "manager"),
    ("up", "ready"),
];

/// What may stand behind a count of processors.
const CPUS: [&str; 6] = ["vcpus", "vcpu", "cpus", "cpu", "cores", "core"];

/// Whether a key that somebody wrote is the one of this name.
pub(super) fn is_key(written: &str, name: &str) -> bool {
    let means = |it: &(&str, &str)| it.1 == name && it.0.eq_ignore_ascii_case(written);
    written.eq_ignore_ascii_case(name) || KEYS.iter().any(means)
}

/// The inventory's own word for another one, in lower case.
pub(super) fn word(written: &str) -> Option<&'static str> {
    WORDS.iter().find(|it| it.0 == written).map(|it| it.1)
}

/// An amount of memory as Docker reads it: `8Gi`, as Kubernetes writes it, is `8GiB`.
pub(super) fn memory(written: &str) -> String {
    let text = written.trim().replace(char::is_whitespace, " ");
    if text.ends_with(['i', 'I']) { format!("{text}B") } else { text }
}

/// A count of processors without its unit.
pub(super) fn cpus(written: &str) -> String {
    let text = written.trim().to_lowercase();
    let number = CPUS.iter().find_map(|unit| text.strip_suffix(unit));
    number.unwrap_or(&text).trim_end().to_owned()
}
