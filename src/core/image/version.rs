//! Parses the version in an image tag.

/// Returns the version numbers at the start of a tag, such as `[16, 3]` for `16.3-alpine` or
/// `pg16.3`. Empty if the tag has no version.
pub fn parse_tag_version(tag: &str) -> Vec<u32> {
    // In tags such as `timescale/timescaledb:2.14.2-pg16`, the PostgreSQL version is the relevant
    // one.
    let of_server = tag.split('-').find_map(|part| {
        part.strip_prefix("pg").filter(|version| version.starts_with(|c: char| c.is_ascii_digit()))
    });
    let text = of_server.unwrap_or(tag);
    let text = text.strip_prefix(['v', 'V']).unwrap_or(text);
    let end = text.find(|c: char| !c.is_ascii_digit() && c != '.').unwrap_or(text.len());
    // A commit hash such as `3ab7f` is not a version, but `19beta3` is.
    let is_preview = ["alpha", "beta", "rc"].iter().any(|it| text[end..].starts_with(it));
    if !is_preview && text[end..].starts_with(|c: char| c.is_ascii_alphanumeric()) {
        return Vec::new();
    }
    let numbers = text[..end].split('.').map(str::parse);
    numbers.map_while(Result::ok).collect()
}

#[cfg(test)]
mod tests {
    use super::parse_tag_version;

    #[test]
    fn tags_name_versions() {
        let cases: [(&str, &[u32]); 11] = [
            ("16", &[16]),
            ("16.3-alpine", &[16, 3]),
            ("v2.11", &[2, 11]),
            ("pg17", &[17]),
            ("2.14.2-pg16", &[16]),
            ("latest-pg15", &[15]),
            ("19beta3-alpine", &[19]),
            ("latest", &[]),
            ("3ab7f", &[]),
            ("alpine3.20", &[]),
            ("99999999999", &[]),
        ];
        for (tag, expected) in cases {
            assert_eq!(parse_tag_version(tag), expected, "{tag}");
        }
    }
}
