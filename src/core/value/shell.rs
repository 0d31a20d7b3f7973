//! Which programs are shells, and how to quote names so that suggested commands are safe to copy and run.

/// Returns whether a program in a container, with or without its directory, is a POSIX shell.
pub fn is_shell(program: &str) -> bool {
    matches!(program.rsplit('/').next(), Some("ash" | "bash" | "dash" | "ksh" | "sh" | "zsh"))
}

/// Quotes `name` if necessary, so that a shell reads it as one literal word.
pub fn word(name: &str) -> String {
    let is_plain = |c: char| c.is_alphanumeric() || "_-./:=@%+,".contains(c);
    if !name.is_empty() && name.chars().all(is_plain) {
        return name.to_owned();
    }
    format!("'{}'", name.replace('\'', "'\\''"))
}

/// Like [`word`], for the first positional argument. Adds `--` if the name starts with a dash.
pub fn argument(name: &str) -> String {
    let end = if name.starts_with('-') { "-- " } else { "" };
    format!("{end}{}", word(name))
}

#[cfg(test)]
mod tests {
    use super::{argument, word};

    #[test]
    fn a_name_is_one_word() {
        for (name, expected) in [
            ("shop_web", "shop_web"),
            ("node.labels.a=b", "node.labels.a=b"),
            ("tok; touch HACKED", "'tok; touch HACKED'"),
            ("front$(touch HACKED)", "'front$(touch HACKED)'"),
            ("it's", r"'it'\''s'"),
            ("", "''"),
        ] {
            assert_eq!(word(name), expected);
        }
    }

    #[test]
    fn a_leading_dash_is_not_read_as_an_option() {
        assert_eq!(argument("-rf"), "-- -rf");
        assert_eq!(argument("a b"), "'a b'");
    }
}
