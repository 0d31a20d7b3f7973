//! Decodes a service's secrets, configs, networks and extra hosts, in short and long syntax.

use rustc_hash::FxHashSet;

use crate::source::{Named, Spanned};
use crate::stack::decode::fields::scalar_text;
use crate::stack::decode::number::go_value;
use crate::stack::decode::{FieldsToDecode, StackDecoder, key_text};
use crate::stack::model::{Attachment, FileReference, Texts};
use crate::value::extra_host;
use crate::yaml::{Node, Value};

impl StackDecoder<'_> {
    /// Decodes a service's `secrets` or `configs`.
    ///
    /// An item is either a name, such as `db_password`, or a mapping with `source` and `target`. `key` is the
    /// key in the file, and `field` is its name in Docker's errors, such as `Secrets`.
    pub(super) fn file_references(
        &mut self,
        of: &FieldsToDecode,
        key: &str,
        field: &str,
    ) -> Vec<FileReference> {
        let items = of.get(key).and_then(Node::as_list).unwrap_or_default();
        let mut references = Vec::with_capacity(items.len());

        for (index, item) in items.iter().enumerate() {
            let mut reference = FileReference { place: item.place, ..FileReference::default() };
            if let Some(of) = &FieldsToDecode::open(item, format!("{field}[{index}]")) {
                reference.source = self.text(of, "source", "Source");
                reference.target = self.text(of, "target", "Target");
                reference.uid = self.text(of, "uid", "UID");
                reference.gid = self.text(of, "gid", "GID");
                reference.mode = self.unsigned32(of, "mode", "Mode");
            } else if let Value::Text(text) = &item.value {
                reference.source = Some(Spanned::new(text.clone(), item.place));
            } else {
                // A timestamp passes the schema as a string, so it has not been reported yet.
                if let Value::Timestamp(_) = item.value {
                    self.node_text(item, || format!("{field}[{index}]"));
                }
                continue;
            }
            references.push(reference);
        }

        references
    }

    /// Decodes a service's `networks`. Entries in list form have no options.
    pub(super) fn attachments(&mut self, of: &FieldsToDecode) -> Vec<Named<Option<Attachment>>> {
        let mut found: Vec<Named<Option<Attachment>>> = Vec::new();
        match of.get("networks").map(|it| &it.value) {
            Some(Value::List(items)) => {
                let mut names = FxHashSet::default();
                for item in items {
                    let Some(name) = self.list_item(item) else { continue };
                    if names.insert(name.value.clone()) {
                        found.push(Named { name, value: None });
                    }
                }
            }
            Some(Value::Map(map)) => {
                for entry in &map.entries {
                    let path = format!("Networks[{}]", entry.key.text);
                    let value = self.attachment(&entry.node, path);
                    found.push(Named { name: key_text(entry), value });
                }
            }
            _ => {}
        }
        found
    }

    fn attachment(&mut self, node: &Node, path: String) -> Option<Attachment> {
        let of = &FieldsToDecode::of(node, path)?;
        Some(Attachment {
            aliases: self.texts(of, "aliases", "Aliases"),
            ipv4_address: self.text(of, "ipv4_address", "ipv4_address"),
            ipv6_address: self.text(of, "ipv6_address", "ipv6_address"),
            driver_opts: self.labels(of, "driver_opts").unwrap_or_default(),
        })
    }

    /// Decodes `extra_hosts` into `host:address` strings. Entries of a mapping are sorted.
    ///
    /// Both `["db:10.0.0.5"]` and `{db: 10.0.0.5}` become `db:10.0.0.5`, so later code handles only one form. A
    /// list keeps its order, and an item that is not such a pair is dropped.
    pub(super) fn extra_hosts(&mut self, fields: &FieldsToDecode) -> Texts {
        match fields.get("extra_hosts").map(|it| &it.value) {
            Some(Value::List(items)) => {
                let mut found = Texts::new();
                for item in items {
                    let Some(text) = self.list_item(item) else { continue };
                    if let Some(host) = extra_host::from_item(&text) {
                        let line = format!("{}:{}", host.name, host.address);
                        found.push(Spanned::new(line, text.place));
                    }
                }
                found
            }
            Some(Value::Map(map)) => {
                let mut found = Texts::new();
                for entry in &map.entries {
                    if let Some(text) = host_line(&entry.key.text, &entry.node) {
                        found.push(Spanned::new(text, entry.node.place));
                    }
                }
                found.sort_by(|a, b| a.value.cmp(&b.value));
                found
            }
            _ => Texts::new(),
        }
    }
}

/// Formats one entry of an `extra_hosts` mapping as `host:address`. Docker formats numbers with `%s`, so they appear
/// as Go's `%!s(int=1)`.
fn host_line(host: &str, node: &Node) -> Option<String> {
    match &node.value {
        Value::Null => None,
        Value::Text(address) => {
            // Docker removes the brackets around an IPv6 address, such as `[::1]`.
            let inner = address.strip_circumfix('[', ']');
            let address = inner.filter(|it| !it.is_empty()).unwrap_or(address);
            Some(format!("{host}:{address}"))
        }
        // Unlike a number, Go's `time.Time` has a text form for `%s`.
        Value::Timestamp(_) => Some(format!("{host}:{}", scalar_text(node)?)),
        other => {
            let kind = crate::stack::decode::number::type_name(other);
            Some(format!("{host}:%!s({kind}={})", go_value(other)))
        }
    }
}
