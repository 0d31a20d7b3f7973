//! Code in the place of a value, such as `env("KEY")` or `var.password`.

/// The first names of paths that lead to another setting.
const NAMESPACES: &[&str] = &[
    "argument", "cfg", "conf", "config", "data", "env", "environ", "local", "locals", "module",
    "options", "process", "remote", "secrets", "self", "settings", "this", "var", "vars",
];

/// Parts of the names of functions that look a value up.
const LOOKUPS: &[&str] = &["env", "file", "get", "load", "lookup", "read", "secret"];

/// Whether the value starts with a call or a subscript whose argument is a string or another such
/// call, as in `sys.env("KEY")`, `ENV['KEY']` or `trim(file("path"))`. Passwords do not look like this.
pub(super) fn is_lookup(value: &str) -> bool {
    let mut rest = value;
    while let Some((_, arguments)) = call(rest) {
        // The call can be inside a string.
        let arguments = arguments.trim_start().trim_start_matches('\\');
        if let Some(quote) = arguments.chars().next().filter(|it| matches!(it, '"' | '\'')) {
            let after = arguments[1..].split_once(quote).map(|(_, after)| after.trim_start());
            return after.is_some_and(|it| it.is_empty() || it.starts_with([')', ']', ',']));
        }
        rest = arguments;
    }
    false
}

/// Whether a value that has no quotes in a configuration file is computed from other settings, as
/// `local.file.key.content` and `getenv(KEY)` are.
pub(super) fn is_expression(value: &str) -> bool {
    let Some((function, arguments)) = call(value) else { return is_setting(value) };
    let Some(argument) = arguments.strip_suffix([')', ']']) else { return false };
    let function = function.to_ascii_lowercase();
    let argument = argument.rsplit('(').next().unwrap_or(argument).trim_end_matches(')');
    is_setting(argument)
        || (LOOKUPS.iter().any(|it| function.contains(it))
            && (argument.is_empty() || argument.starts_with('/') || is_path_of_names(argument)))
}

/// Whether the text names another setting, as `var.password` does.
fn is_setting(text: &str) -> bool {
    text.split_once('.').is_some_and(|(first, _)| NAMESPACES.contains(&first))
        && is_path_of_names(text)
}

/// Splits `name(arguments…` or `name[arguments…` at the bracket.
fn call(value: &str) -> Option<(&str, &str)> {
    value.split_once(['(', '[']).filter(|(name, _)| is_path_of_names(name))
}

/// Whether the text consists of identifiers, joined by `.` or `::`.
fn is_path_of_names(text: &str) -> bool {
    let is_name = |name: &str| {
        name.starts_with(|it: char| it.is_ascii_alphabetic() || it == '_')
            && name.bytes().all(|it| it.is_ascii_alphanumeric() || it == b'_')
    };
    text.trim_start_matches('$').split("::").flat_map(|it| it.split('.')).all(is_name)
}

#[cfg(test)]
mod tests {
    use super::{is_expression, is_lookup};

    #[test]
    fn tells_code_from_passwords() {
        for code in [
            "env(\"KEY\")",
            "sys.env(\"KEY\")",
            "_getEnv('KEY')",
            "ENV['KEY']",
            "$_ENV[\"KEY\"]",
            "System.getenv(\\\"KEY\\\")",
            "std::env::var(\"KEY\")",
            "trim(file(\"/etc/key\"))",
            "env(\"KEY\"",
        ] {
            assert!(is_lookup(code), "{code}");
        }
        for code in
            ["var.password", "local.file.key.content", "getenv(KEY)", "plain(remote.vault.a.key)"]
        {
            assert!(is_expression(code), "{code}");
        }
        for password in ["t7Rk(92xQw)Lm4zV", "Harbor(17)", "a(\"x9Lm", "meadow.bison", "var.17!"] {
            assert!(!is_lookup(password) && !is_expression(password), "{password}");
        }
    }
}
