//! The directories for the data that the command of a program names, as MinIO's `server /export` does.

use crate::image::program::Program;

/// Where a command puts the data.
#[derive(Debug, PartialEq, Eq)]
pub enum Drives<'a> {
    /// In these absolute paths of the container.
    Directories(Vec<&'a str>),
    /// An argument is a URL, a range such as `/disk{1...4}`, a relative path or a variable.
    Unknown,
}

impl<'a> Drives<'a> {
    /// Finds the data directories ("drives") that a command names, such as `/export` in MinIO's
    /// `server --address :9000 /export`. Returns `None` if it names none, or if `program` has no `data_arguments`.
    ///
    /// `items` are the items of the entrypoint and the command. One of them can be a whole shell script.
    pub fn of(program: &Program, items: impl Iterator<Item = &'a str>) -> Option<Self> {
        let syntax = program.data_arguments.as_ref()?;
        // A lone backslash only continues a line of a script.
        let words: Vec<_> =
            items.flat_map(str::split_whitespace).filter(|it| *it != "\\").collect();
        // The drives follow a subcommand such as `server`. Assume that the last one starts the program.
        let start = words.iter().rposition(|it| *it == syntax.after)? + 1;

        let mut drives = Vec::new();
        let mut is_option_value = false;
        // The command ends at an operator such as `&&`, or with a word that ends in `;`.
        for word in words[start..].iter().take_while(|it| !is_operator(it)) {
            let argument = word.trim_end_matches(';').trim_matches(['"', '\'']);
            match argument.strip_prefix('-') {
                _ if is_option_value => is_option_value = false,
                // An option takes the next word, unless it is a switch such as `--quiet` or has its value after `=`.
                Some(option) => {
                    let is_switch =
                        syntax.switches.iter().any(|it| it == option.trim_start_matches('-'));
                    is_option_value = !is_switch && !option.contains('=');
                }
                None => drives.push(argument),
            }
            if word.ends_with(';') {
                break;
            }
        }

        if drives.is_empty() {
            return None;
        }
        // A URL, a relative path, a variable or a pattern such as `/disk{1...4}` doesn't show the directory.
        let is_plain =
            |drive: &&str| drive.starts_with('/') && !drive.contains(['{', '$', '*', '&']);
        Some(if drives.iter().all(is_plain) { Self::Directories(drives) } else { Self::Unknown })
    }

    /// Returns the directory, if there is only one.
    pub fn single(&self) -> Option<&'a str> {
        match self {
            Self::Directories(paths) if paths.len() == 1 => Some(paths[0]),
            Self::Directories(_) | Self::Unknown => None,
        }
    }
}

/// Whether a word of a script ends the arguments, as `&&` and `2>&1` do.
fn is_operator(word: &str) -> bool {
    word.trim_start_matches(['1', '2']).starts_with(['&', '|', ';', '>', '<', '#'])
}

#[cfg(test)]
mod tests {
    use super::Drives;
    use crate::image::program_for_image;

    fn drives(command: &str) -> Option<Drives<'_>> {
        Drives::of(
            program_for_image("pgsty/silo").expect("a known image"),
            std::iter::once(command),
        )
    }

    #[test]
    fn options_and_their_values_are_no_drives() {
        for command in [
            "server /export",
            "server --certs-dir /certs /export --console-address :9001",
            "server -S /certs --address=:9000 --quiet /export",
            "mkdir -p /export/a && exec silo server \"/export\" --console-address :${PORT}",
            "silo server /export & sleep 5; mc mb local/a",
            "silo server /export; echo /done",
            "silo server /export > /tmp/log 2>&1",
        ] {
            assert_eq!(drives(command), Some(Drives::Directories(vec!["/export"])), "{command}");
        }
        assert_eq!(drives("server /a /b"), Some(Drives::Directories(vec!["/a", "/b"])));
    }

    #[test]
    fn other_arguments_are_unknown() {
        for drive in ["/disk{1...4}", "http://store/data", "${DRIVES}", "/a $MORE", "data"] {
            assert_eq!(drives(&format!("server {drive}")), Some(Drives::Unknown), "{drive}");
        }
        assert_eq!(drives("server --config /etc/store.yaml"), None);
        assert_eq!(drives("gateway nas /export"), None);
    }
}
