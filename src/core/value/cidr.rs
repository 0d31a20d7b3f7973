//! Networks in CIDR notation, such as `10.1.0.0/24`. Docker reads them with two functions of Go, which disagree about
//! leading zeros. `IpNet::from_str` matches neither: it accepts `/08`, but not `/024`.

use ipnet::IpNet;

/// Parses a network as `net.ParseCIDR` does, which allows leading zeros in the length. Host bits are kept.
pub(crate) fn parse(text: &str) -> Option<IpNet> {
    let (address, length) = text.split_once('/')?;
    if length.starts_with('+') {
        return None;
    }
    IpNet::new(address.parse().ok()?, length.parse().ok()?).ok()
}

/// Like [`parse`], but refuses leading zeros, as `netip.ParsePrefix` does.
pub(crate) fn parse_strictly(text: &str) -> Option<IpNet> {
    parse(text).filter(|network| text.ends_with(&format!("/{}", network.prefix_len())))
}

#[cfg(test)]
mod tests {
    use super::{parse, parse_strictly};

    #[test]
    fn only_the_strict_parser_refuses_leading_zeros() {
        for text in ["10.0.0.0/08", "10.0.0.0/024", "0.0.0.0/00", "fd00::/064"] {
            assert!(parse(text).is_some() && parse_strictly(text).is_none(), "{text}");
        }
        for text in ["10.0.0.1/8", "0.0.0.0/0", "fd00::/128"] {
            assert_eq!(parse_strictly(text).map(|it| it.to_string()).as_deref(), Some(text));
        }
        for text in ["010.0.0.0/8", "10.0.0.0/+8", "10.0.0.0/33", "10.0.0.0/", "10.0.0.0"] {
            assert_eq!(parse(text), None, "{text}");
        }
    }
}
