//! Searches a string for the name of a service, network or other object.

/// Whether `text` contains `name`, other than as part of a longer name.
pub fn is_in(text: &str, name: &str) -> bool {
    let is_part = |it: char| it.is_alphanumeric() || matches!(it, '_' | '-' | '.');
    !name.is_empty()
        && text.match_indices(name).any(|(at, found)| {
            let before = &text[..at];
            let after = &text[at + found.len()..];
            !before.ends_with(is_part) && !after.starts_with(is_part)
        })
}

#[cfg(test)]
mod tests {
    use super::is_in;

    #[test]
    fn matches_only_whole_names() {
        assert!(is_in("networks: [front, back]", "back"));
        assert!(is_in("back", "back"));
        assert!(is_in("back-up back", "back"));
        assert!(!is_in("networks: [back-end, feedback, back_2]", "back"));
        assert!(!is_in("anything", ""));
    }
}
