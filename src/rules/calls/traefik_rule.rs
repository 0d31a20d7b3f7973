//! Parses the rule of a Traefik router into matchers and their values.

/// One matcher, such as ``Host(`example.com`)``.
#[derive(Debug, PartialEq, Eq)]
pub(crate) struct Matcher<'a> {
    pub name: &'a str,
    pub values: Vec<&'a str>,
}

/// An unquoted argument of a matcher.
#[derive(Debug, PartialEq, Eq)]
pub(crate) struct Unquoted<'a>(pub &'a str);

/// Parses the matchers of a rule, ignoring the operators between them.
///
/// # Errors
///
/// Returns the first unquoted value, which Traefik cannot parse.
pub(crate) fn matchers(rule: &str) -> Result<Vec<Matcher<'_>>, Unquoted<'_>> {
    let mut found = Vec::new();
    let mut rest = rule;
    while let Some(open) = rest.find('(') {
        let before = &rest[..open];
        let start = before.rfind(|c: char| !c.is_ascii_alphanumeric()).map_or(0, |it| it + 1);
        let name = &before[start..];
        rest = &rest[open + 1..];
        // Parentheses without a name only group.
        if name.is_empty() {
            continue;
        }
        let mut values = Vec::new();
        loop {
            rest = rest.trim_start_matches(|it: char| it.is_whitespace() || it == ',');
            let Some(quote) = rest.chars().next().filter(|it| matches!(it, '`' | '"')) else {
                break;
            };
            let value = &rest[1..];
            let end = value.find(quote).unwrap_or(value.len());
            values.push(&value[..end]);
            rest = value.get(end + 1..).unwrap_or_default();
        }
        let left = rest.split(')').next().unwrap_or_default().trim();
        if !left.is_empty() {
            return Err(Unquoted(left));
        }
        found.push(Matcher { name, values });
    }
    Ok(found)
}

#[cfg(test)]
mod tests {
    use super::{Matcher, Unquoted, matchers};

    #[test]
    fn matchers_have_names_and_values() {
        let rule = "(Host(`a.example`, `b.example`) || !Path(\"/x(1)\")) && Method(`GET`)";
        let expected = [
            Matcher { name: "Host", values: vec!["a.example", "b.example"] },
            Matcher { name: "Path", values: vec!["/x(1)"] },
            Matcher { name: "Method", values: vec!["GET"] },
        ];
        assert_eq!(matchers(rule).as_deref(), Ok(&expected[..]));
        assert_eq!(matchers("Host(a.example)"), Err(Unquoted("a.example")));
        assert_eq!(matchers("").as_deref(), Ok(&[][..]));
        assert_eq!(matchers("Host(`a").map(|it| it.len()), Ok(1));
    }
}
