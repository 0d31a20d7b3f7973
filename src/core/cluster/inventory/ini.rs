//! Recognizes an Ansible inventory in INI format, whose YAML errors would not explain what is wrong.

use crate::cluster::inventory::documents::InventoryDocuments;
use crate::cluster::{Kind, Problem};
use crate::source::{SourceId, Span};
use crate::yaml::Value;

/// Returns a problem if the `text` of an inventory is an Ansible inventory in INI format, which starts with a group
/// such as `[managers]` or a host such as `m1 ansible_host=10.0.0.1`. `document` is the result of parsing it as YAML.
pub(super) fn wrong_format(
    source: SourceId,
    text: &str,
    document: &InventoryDocuments,
) -> Option<Problem> {
    // As YAML, an INI file with hosts is a syntax error or one long string. `[m1]` alone is a valid list of nodes.
    if document.errors.is_empty() && !matches!(document.root.value, Value::Text(_)) {
        return None;
    }

    let mut lines = text.trim_start_matches('\u{feff}').lines().map(str::trim);
    let first = lines.find(|it| !it.is_empty() && !it.starts_with(['#', ';']))?;
    if !is_group(first) && !is_host(first) {
        return None;
    }

    let start = text.find(first)?;
    let kind = Kind::WrongType {
        key: "the inventory".to_owned(),
        wanted: "YAML with a `nodes` key, as `swarm-plan nodes export` writes it",
        found: "an INI file",
    };
    let problem = Problem::new(kind, Span::new(source, start, start + first.len()));
    Some(problem.with_message("swarm-plan cannot read an Ansible inventory in INI format"))
}

/// Whether a line is a heading such as `[managers]` or `[all:vars]`.
fn is_group(line: &str) -> bool {
    let name = line.strip_circumfix('[', ']').unwrap_or_default();
    !name.is_empty() && name.chars().all(|it| it.is_alphanumeric() || "_-:".contains(it))
}

/// Whether a line is a host with variables, such as `m1 ansible_host=10.0.0.1`.
fn is_host(line: &str) -> bool {
    line.split_whitespace().any(|it| it.starts_with("ansible_") && it.contains('='))
}
