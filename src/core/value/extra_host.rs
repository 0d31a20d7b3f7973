//! Entries of `extra_hosts`, which add lines to the container's `/etc/hosts`.

use std::fmt;

/// A host name and its address. Neither is validated, and the address can be `host-gateway`.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ExtraHost {
    pub name: String,
    pub address: String,
}

impl fmt::Display for ExtraHost {
    /// Formats the entry as Swarm expects it: `ADDRESS NAME`.
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{} {}", self.address, self.name)
    }
}

/// Parses a list item, `NAME=ADDRESS` or `NAME:ADDRESS`. Docker drops an item without a separator.
pub fn from_item(item: &str) -> Option<ExtraHost> {
    let (name, address) = item.split_once('=').or_else(|| item.split_once(':'))?;
    Some(from_pair(&format!("{name}:{address}")))
}

/// Splits at the first colon, and removes one pair of brackets from the address.
fn from_pair(pair: &str) -> ExtraHost {
    let (name, address) = pair.split_once(':').unwrap_or((pair, ""));
    let inside = address.strip_circumfix('[', ']');
    let address = inside.filter(|it| !it.is_empty()).unwrap_or(address);
    ExtraHost { name: name.to_owned(), address: address.to_owned() }
}

#[cfg(test)]
mod tests {
    use super::from_item;

    #[test]
    fn items_are_split_at_an_equals_sign_or_else_a_colon() {
        for (item, line) in [
            ("a:1.2.3.4", Some("1.2.3.4 a")),
            ("a=1.2.3.4", Some("1.2.3.4 a")),
            ("a=b:c", Some("b:c a")),
            ("a:b=c", Some("b:c a")),
            ("a:::1", Some("::1 a")),
            ("a:[::1]", Some("::1 a")),
            ("a:[]", Some("[] a")),
            ("a:[[x]]", Some("[x] a")),
            ("h:host-gateway", Some("host-gateway h")),
            ("a: 1.2.3.4", Some(" 1.2.3.4 a")),
            ("a b:1.1.1.1", Some("1.1.1.1 a b")),
            ("a:", Some(" a")),
            ("justname", None),
            ("", None),
        ] {
            assert_eq!(from_item(item).map(|it| it.to_string()).as_deref(), line, "{item}");
        }
    }
}
