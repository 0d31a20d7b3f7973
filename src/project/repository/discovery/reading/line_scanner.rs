//! A fast line-based scanner for stack files in plain block style.
//!
//! Discovery uses it to avoid parsing every file as YAML. It gives up on any syntax that needs the
//! real parser.

use crate::repository::discovery::reading::stack_file::{KEYS, SWARM, StackFile, is_default_mode};

/// The facts collected about one service.
#[derive(Default)]
struct Service {
    has_image: bool,
    has_build: bool,
    /// Whether it has a key that identifies it as a Compose service.
    is_known: bool,
    /// The number of keys in its `deploy` section, if it has one.
    deploy: Option<usize>,
}

/// Summarizes a stack file line by line, which is faster than parsing its YAML. Indentation shows the enclosing keys.
///
/// Returns the same result as [`StackFile::parsed`], or `None` if the file needs the real parser, as for an alias. Each
/// `?` below gives up in that way.
pub(crate) fn scan(text: &str) -> Option<StackFile> {
    let mut summary = Scan::default();
    // The keys that enclose the current line, and their columns.
    let mut path: Vec<&str> = Vec::new();
    let mut columns: Vec<usize> = Vec::new();
    // The column of a key whose contents are skipped. They can include block scalars.
    let mut skipped_key_column: Option<usize> = None;

    for line in lines(text) {
        let column = line.bytes().position(|it| it != b' ').unwrap_or(line.len());
        let rest = &line[column..];
        if rest.is_empty() || skipped_key_column.is_some_and(|it| column > it) {
            continue;
        }
        skipped_key_column = None;
        let starts_document = column == 0 && rest.trim_end() == "---" && path.is_empty();
        if rest.starts_with('#') || starts_document {
            continue;
        }

        // The items of a list can start in the column of their key.
        let item = rest.strip_prefix("- ").map(str::trim_start);
        let encloses_line = |&key_column: &usize| {
            if item.is_some() { key_column <= column } else { key_column < column }
        };
        let depth = columns.iter().rposition(encloses_line).map_or(0, |it| it + 1);
        path.truncate(depth);
        columns.truncate(depth);

        let content = item.unwrap_or(rest);
        let Some((key, value)) = pair(content) else {
            // A line without a key must be an item of a list.
            let item = item?;
            summary.item(&path, item)?;
            // The lines of a block scalar are text, even if they look like keys.
            skipped_key_column = item.starts_with(['|', '>']).then_some(column);
            continue;
        };
        let value = single_line_value(value)?;
        // `- source: app` starts an item of a list, which has no text of its own, and also has a key.
        if item.is_some() {
            summary.item(&path, "")?;
        }
        summary.pair(&path, key, value)?;

        // In `- key: value`, the key starts after the dash.
        let column = line.len() - content.len();
        if !needs_contents(&path, key) {
            skipped_key_column = Some(column);
        }
        path.push(key);
        columns.push(column);
    }

    summary.stack_file()
}

/// Returns the lines of `text`, including an empty one after a final line break.
fn lines(text: &str) -> impl Iterator<Item = &str> {
    let mut start = 0;
    let ends = memchr::memchr_iter(b'\n', text.as_bytes()).chain(Some(text.len()));
    ends.map(move |end| {
        let line = &text[start..end];
        start = end + 1;
        line.trim_suffix('\r')
    })
}

/// Returns whether the contents of `key` at `path` are relevant to discovery.
fn needs_contents(path: &[&str], key: &str) -> bool {
    match path {
        [] => matches!(key, "services" | "networks" | "secrets" | "configs"),
        ["services" | "networks" | "secrets" | "configs"] => true,
        ["services", _] => matches!(key, "deploy" | "configs" | "env_file"),
        _ => false,
    }
}

/// Splits a line into an unquoted key and its value, or returns `None` if it has no such key.
fn pair(text: &str) -> Option<(&str, &str)> {
    let is_plain = |it: &u8| it.is_ascii_alphanumeric() || matches!(it, b'_' | b'-' | b'.' | b'/');
    let end = text.bytes().position(|it| !is_plain(&it))?;
    let rest = text[end..].strip_prefix(':')?;
    (rest.is_empty() || rest.starts_with(' ')).then(|| (&text[..end], rest.trim()))
}

/// Returns the YAML value after a key without its comment, and the empty string for a null. Returns `None` if it needs
/// the real parser, as for an alias, or a quote or bracket that is not closed at the end of the line.
fn single_line_value(value: &str) -> Option<&str> {
    // Most values have no `#`, and the search for one byte is the faster test.
    let comment = if value.as_bytes().contains(&b'#') { value.find(" #") } else { None };
    let value = match comment {
        // In a quoted value, the `#` may be a part of the text.
        Some(at) if !value.starts_with(['"', '\'']) => value[..at].trim_end(),
        _ => value,
    };
    if matches!(value, "~" | "null" | "Null" | "NULL") {
        return Some("");
    }

    let is_complete = match value.chars().next() {
        Some('#') => return Some(""),
        Some('{') => value.ends_with('}'),
        Some('[') => value.ends_with(']'),
        Some(quote @ ('"' | '\'')) => value.len() > 1 && value.ends_with(quote),
        // Anchors, aliases, tags and indicators such as `@` are left to the parser.
        Some('&' | '*' | '!' | '?' | '%' | '@' | '`') => false,
        _ => true,
    };
    is_complete.then_some(value)
}

#[derive(Default)]
struct Scan {
    stack_file: StackFile,
    services: Vec<Service>,
    env_files: Vec<String>,
    secrets: Vec<String>,
    configs: Vec<String>,
    /// Whether the current network has already been counted as a sign of Swarm.
    is_overlay: bool,
}

impl Scan {
    /// Adds one `key: value` line of a stack file to the summary. `path` has the enclosing keys, such as
    /// `["services", "web"]`. Returns `None` if the value needs the YAML parser.
    fn pair(&mut self, path: &[&str], key: &str, value: &str) -> Option<()> {
        // The scanner reads only keys that have their own lines. It cannot look into `{…}` or `[…]`, so it gives up if
        // such a value might have something that the summary needs.
        let is_flow = value.starts_with(['{', '[']);
        match path {
            // `services` and each service in it must be a block, so any value on the same line is left to the parser.
            [] if key == "services" => return value.is_empty().then_some(()),
            [] => return (!is_flow || key == "version").then_some(()),
            ["services"] => {
                self.services.push(Service::default());
                return value.is_empty().then_some(());
            }
            ["services", _] => self.service_key(key, value)?,
            ["services", _, "deploy"] => self.deploy_key(key, value)?,
            ["services", _, "env_file"] if key == "path" => self.env_files.push(unquoted(value)),
            ["secrets" | "configs" | "networks"] => {
                // A new object starts, which has not been counted as a sign of Swarm yet.
                self.is_overlay = false;
                return (!is_flow).then_some(());
            }
            [section @ ("secrets" | "configs"), _] => self.object_key(section, key, value),
            ["networks", _] => self.network_key(key, value),
            _ => {}
        }
        Some(())
    }

    /// Records a key of a secret or a config, which is in the top-level `section`.
    fn object_key(&mut self, section: &str, key: &str, value: &str) {
        match key {
            "external" => {
                let is_external = matches!(value, "true" | "") || value.starts_with(['{', '[']);
                self.stack_file.signs += usize::from(is_external);
                self.stack_file.has_swarm_object |= is_external;
            }
            "file" if value.is_empty() => {}
            "file" if section == "secrets" => self.secrets.push(unquoted(value)),
            "file" => self.configs.push(unquoted(value)),
            _ => {}
        }
    }

    /// Adds a key of the current service to the summary of a stack file. Returns `None` if the value needs the YAML
    /// parser.
    fn service_key(&mut self, key: &str, value: &str) -> Option<()> {
        let service = self.services.last_mut()?;
        service.has_image |= key == "image";
        service.has_build |= key == "build";
        // Keys such as `image` and `ports` tell a Compose service from the `services` of other file formats.
        service.is_known |= KEYS.contains(&key);

        match key {
            // The image can come from the extended service, which only the parser's summary allows for.
            "extends" => return None,
            // The summary needs the contents of these keys, and the scanner cannot look into `{…}` or `[…]`.
            "deploy" | "configs" | "env_file" if value.starts_with(['{', '[']) => return None,
            // YAML may take this value for a number, and not for a path.
            "env_file" if value.parse::<f64>().is_ok() => return None,
            "env_file" if !value.is_empty() => self.env_files.push(unquoted(value)),
            "deploy" => {
                // Start counting the keys on the following lines, because an empty `deploy` is a sign of Swarm.
                service.deploy = value.is_empty().then_some(0);
                self.stack_file.has_deploy = true;
            }
            _ => {}
        }
        Some(())
    }

    /// Records a key under `deploy`. Returns `None` if that section is not a plain mapping.
    fn deploy_key(&mut self, key: &str, value: &str) -> Option<()> {
        *self.services.last_mut()?.deploy.as_mut()? += 1;

        let is_shared = is_default_mode(key, value);
        let scales = key == "replicas" && !matches!(value, "1" | "");
        self.stack_file.is_for_swarm |= SWARM.contains(&key) && !is_shared;
        self.stack_file.signs += usize::from(is_shared);
        self.stack_file.signs += usize::from(SWARM.contains(&key) || scales);
        Some(())
    }

    /// Records a key of the current network, which counts as at most one sign of Swarm.
    fn network_key(&mut self, key: &str, value: &str) {
        let is_sign = key == "attachable" || (key == "driver" && unquoted(value) == "overlay");
        self.stack_file.signs += usize::from(is_sign && !self.is_overlay);
        self.is_overlay |= is_sign;
        self.stack_file.has_swarm_object |= is_sign && key == "driver";
    }

    /// Records a list item at `path`. Returns `None` if it needs the YAML parser.
    fn item(&mut self, path: &[&str], value: &str) -> Option<()> {
        match path {
            ["services", _, "configs"] => self.stack_file.signs += 1,
            ["services", _, "env_file"] if value.starts_with('{') => return None,
            ["services", _, "env_file"] if !value.is_empty() => {
                self.env_files.push(unquoted(single_line_value(value)?));
            }
            [] | ["services" | "networks" | "secrets" | "configs"] | ["services", _] => {
                return None;
            }
            _ => {}
        }
        Some(())
    }

    fn stack_file(self) -> Option<StackFile> {
        let Self { mut stack_file, services, env_files, secrets, configs, .. } = self;
        if !services.iter().any(|it| it.is_known) {
            return None;
        }

        stack_file.has_services = true;
        stack_file.signs += services.iter().filter(|it| it.deploy == Some(0)).count();
        stack_file.lacks_images = services.iter().all(|it| !it.has_image && !it.has_build);
        stack_file.is_partial = services.iter().any(|it| !it.has_image && !it.has_build);
        stack_file.builds = services.iter().any(|it| it.has_build && !it.has_image);
        stack_file.files = env_files.into_iter().chain(secrets).chain(configs).collect();
        Some(stack_file)
    }
}

fn unquoted(value: &str) -> String {
    value.trim_matches(['"', '\'']).to_owned()
}

#[cfg(test)]
#[expect(clippy::unwrap_used, reason = "a test may panic")]
mod tests {
    use std::path::Path;

    use super::scan;
    use crate::repository::discovery::reading::stack_file::StackFile;

    /// The scanner must agree with the YAML parser on every fixture that it accepts.
    #[test]
    fn scanner_agrees_with_the_yaml_parser() {
        let mut folders = vec![Path::new(env!("CARGO_MANIFEST_DIR")).join("../../fixtures")];
        let mut read = 0;
        while let Some(folder) = folders.pop() {
            for entry in std::fs::read_dir(folder).unwrap() {
                let path = entry.unwrap().path();
                if path.is_dir() {
                    folders.push(path);
                    continue;
                }
                let is_yaml = path.extension().is_some_and(|it| it == "yml" || it == "yaml");
                let text = if is_yaml { std::fs::read_to_string(&path).ok() } else { None };
                let Some(text) = text else { continue };
                let whole = StackFile::parsed(&text)
                    .filter(|it| !it.is_unreadable && !it.is_template && !it.needs_marks);
                if let (Some(quick), Some(whole)) = (scan(&text), whole) {
                    assert_eq!(quick, whole, "{}", path.display());
                    read += 1;
                }
            }
        }
        assert!(read > 500, "{read}");
    }
}
