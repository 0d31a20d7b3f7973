//! The alternative spellings of keys, keywords and units that an inventory accepts.

/// Aliases of keys, each with its canonical name.
const KEYS: [(&str, &str); 11] = [
    ("architecture", "arch"),
    ("open_ports", "firewall"),
    ("status", "state"),
    ("vcpus", "cpus"),
    ("ip", "address"),
    ("cpu", "cpus"),
    ("cores", "cpus"),
    ("ram", "memory"),
    ("mem", "memory"),
    ("name", "hostname"),
    ("shared_paths", "shared-paths"),
];

/// Aliases of states, availabilities and roles, including those that `docker node ls` prints.
const WORDS: [(&str, &str); 7] = [
    ("follower", "worker"),
    ("drained", "drain"),
    ("draining", "drain"),
    ("paused", "pause"),
    ("leader", "manager"),
    ("reachable", "manager"),
    ("up", "ready"),
];

/// Common names of architectures, each with the name that nodes report instead.
const ARCHITECTURES: [(&str, &str); 4] =
    [("amd64", "x86_64"), ("x64", "x86_64"), ("x86-64", "x86_64"), ("arm64", "aarch64")];

/// The unit suffixes that can follow a number of CPUs.
const CPUS: [&str; 6] = ["vcpus", "vcpu", "cpus", "cpu", "cores", "core"];

/// Whether `written` is `name` or one of its aliases, ignoring case.
pub fn is_key(written: &str, name: &str) -> bool {
    let means = |&(alias, key): &(&str, &str)| key == name && alias.eq_ignore_ascii_case(written);
    written.eq_ignore_ascii_case(name) || KEYS.iter().any(means)
}

/// Returns the canonical keyword for a lowercase alias.
pub(super) fn word(written: &str) -> Option<&'static str> {
    WORDS.iter().find(|(alias, _)| *alias == written).map(|&(_, word)| word)
}

/// Returns the name that nodes report for an architecture, or `None` if `name` is not an alias.
pub fn reported_architecture(name: &str) -> Option<&'static str> {
    let entry = ARCHITECTURES.iter().find(|(alias, _)| alias.eq_ignore_ascii_case(name));
    entry.map(|&(_, reported)| reported)
}

/// Converts an amount of memory to Docker's syntax. For example, Kubernetes' `8Gi` becomes `8GiB`.
pub(super) fn memory(written: &str) -> String {
    let text = written.trim().replace(char::is_whitespace, " ");
    if text.ends_with(['i', 'I']) { format!("{text}B") } else { text }
}

/// Removes the unit from a number of CPUs.
pub(super) fn cpus(written: &str) -> String {
    let text = written.trim().to_lowercase();
    let number = CPUS.iter().find_map(|unit| text.strip_suffix(unit));
    number.unwrap_or(&text).trim_end().to_owned()
}
