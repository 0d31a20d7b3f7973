//! Proposes the name for the next version of a config or a secret.

/// The fewest hexadecimal digits that are taken for a hash.
const SHORTEST_HASH: usize = 7;

/// The SHA-256 hashes of two versions of a config, in hexadecimal. A secret has none, because a hash in its name would
/// allow guessing a weak one.
#[derive(Clone, Copy, Default)]
pub(crate) struct ContentHashes<'a> {
    pub old: Option<&'a str>,
    pub new: Option<&'a str>,
}

impl ContentHashes<'_> {
    /// Whether a name ends in the hash of the old content.
    pub(crate) fn explain(self, name: &str) -> bool {
        split_digits(name).zip(self.old).is_some_and(|((_, digits), old)| old.starts_with(digits))
    }
}

/// Returns the name that follows `name`. A hash is computed again, and a counter goes up until the name doesn't `exist`.
/// Any other name gets `_v2`.
pub(crate) fn next_name(
    name: &str,
    hashes: ContentHashes,
    exists: &dyn Fn(&str) -> bool,
) -> String {
    with_new_hash(name, hashes).unwrap_or_else(|| with_next_number(name, exists))
}

fn with_new_hash(name: &str, hashes: ContentHashes) -> Option<String> {
    let (stem, digits) = split_digits(name)?;
    // Digits without a letter are usually a date.
    let is_hash = hashes.explain(name) || digits.contains(char::is_alphabetic);
    let new = hashes.new?.get(..digits.len()).filter(|it| is_hash && *it != digits)?;
    Some(format!("{stem}{new}"))
}

/// Splits a name before the hexadecimal digits that it ends in, if they are enough for a hash.
fn split_digits(name: &str) -> Option<(&str, &str)> {
    let (stem, digits) = name.split_at(name.rfind(['.', '_', '-'])? + 1);
    let is_hexadecimal = digits.bytes().all(|it| matches!(it, b'0'..=b'9' | b'a'..=b'f'));
    (is_hexadecimal && digits.len() >= SHORTEST_HASH).then_some((stem, digits))
}

/// Returns the name of a config or secret with the next version number that is not taken: `site-7` becomes `site-8`,
/// and `site` becomes `site_v2`.
fn with_next_number(name: &str, exists: &dyn Fn(&str) -> bool) -> String {
    let stem = name.trim_end_matches(|it: char| it.is_ascii_digit());
    let (stem, mut number) = match name[stem.len()..].parse::<u32>() {
        // Digits are only a version after a separator and an optional `v`, so `tls1` becomes `tls1_v2`.
        Ok(number) if stem.trim_end_matches('v').ends_with(['_', '-', '.']) => {
            (stem.to_owned(), number)
        }
        _ => (format!("{name}_v"), 1),
    };

    loop {
        number = number.saturating_add(1);
        let next = format!("{stem}{number}");
        let cannot_count_further = number == u32::MAX;
        if !exists(&next) || cannot_count_further {
            return next;
        }
    }
}

#[cfg(test)]
mod tests {
    use super::{ContentHashes, next_name};

    #[test]
    fn suggested_name_is_unused() {
        let next = |name| next_name(name, ContentHashes::default(), &|it| it == "shop_site_v2");
        assert_eq!(next("shop_site"), "shop_site_v3");
        assert_eq!(next("site-7"), "site-8");
        assert_eq!(next("shop_site_v1"), "shop_site_v3");
        assert_eq!(next("ipv4"), "ipv4_v2");
        assert_eq!(next("tls1"), "tls1_v2");
    }

    #[test]
    fn hash_is_computed_again_but_a_date_is_none() {
        let hashes = ContentHashes { old: Some("1234567890ab"), new: Some("fedcba987654") };
        let next = |name| next_name(name, hashes, &|_| false);
        assert_eq!(next("site.1234567890ab"), "site.fedcba987654");
        assert_eq!(next("site-12345678"), "site-fedcba98");
        assert_eq!(next("site-0a0a0a0a"), "site-fedcba98");
        assert_eq!(next("site-20270109"), "site-20270110");
    }
}
