//! Tells secrets that can only be secrets from those that can also be names or words.

/// The minimum length of a secret to search for elsewhere, in bytes. Shorter strings could match by
/// chance.
const MIN_SEARCH_LENGTH: usize = 8;

/// The maximum length of a secret to search for elsewhere, in bytes.
const MAX_SEARCH_LENGTH: usize = 256;

/// Whether a secret cannot also be a name or a word, so that it is hidden wherever it appears.
pub fn is_unmistakable(text: &str) -> bool {
    let bytes = text.as_bytes();
    let is_token = bytes.iter().all(u8::is_ascii_alphanumeric)
        || bytes.iter().all(|it| it.is_ascii_hexdigit() || *it == b'-');
    let switches = bytes.windows(2).filter(|it| it[0].is_ascii_digit() != it[1].is_ascii_digit());
    (MIN_SEARCH_LENGTH..=MAX_SEARCH_LENGTH).contains(&text.len())
        && (looks_like_password(text)
            || (is_token && switches.count() >= 4 && text.contains(char::is_alphabetic)))
}

/// Whether `text` looks like a password rather than a name: a single word with lowercase letters,
/// uppercase letters and digits.
pub fn looks_like_password(text: &str) -> bool {
    let has = |class: fn(&u8) -> bool| text.as_bytes().iter().any(class);
    has(u8::is_ascii_lowercase)
        && has(u8::is_ascii_uppercase)
        && has(u8::is_ascii_digit)
        && !text.contains(char::is_whitespace)
}
