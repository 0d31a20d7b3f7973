//! Decodes scripts from their various encodings, line endings and dialects.

use swarm_plan_core::source;

use crate::repository::discovery::assembling::debug_log;
use crate::repository::discovery::reading::tree::Tree;
use crate::repository::discovery::script::{batch, powershell};

/// The characters of Windows-1252 from 0x80 to 0x9F. All others are those of Unicode.
const WINDOWS_1252: [char; 32] = [
    '€', '\u{81}', '‚', 'ƒ', '„', '…', '†', '‡', 'ˆ', '‰', 'Š', '‹', 'Œ', '\u{8d}', 'Ž', '\u{8f}',
    '\u{90}', '‘', '’', '“', '”', '•', '–', '—', '˜', '™', 'š', '›', 'œ', '\u{9d}', 'ž', 'Ÿ',
];

/// The language of a script.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(super) enum Dialect {
    #[default]
    Posix,
    PowerShell,
    Batch,
}

impl Dialect {
    /// Returns the dialect for a file extension, the name of a shell, or the language of a code block.
    pub(super) fn from_name(name: &str) -> Self {
        match name.to_ascii_lowercase().as_str() {
            "ps1" | "pwsh" | "powershell" => Self::PowerShell,
            "bat" | "cmd" | "batch" => Self::Batch,
            _ => Self::Posix,
        }
    }

    /// Translates a script into the POSIX shell. Each command stays on its line.
    pub(super) fn translate(self, script: String) -> String {
        match self {
            Self::Posix => script,
            Self::PowerShell => powershell::translate(&script),
            Self::Batch => batch::translate(&script),
        }
    }
}

/// Returns the text of a script or an env file, or `None` if it is binary or cannot be read.
///
/// The text has no byte order mark, and its lines end in LF. PowerShell and batch files are translated
/// into the POSIX shell.
pub(in crate::repository::discovery) fn read_script(tree: &Tree, path: &str) -> Option<String> {
    debug_log::reads_on_demand(tree, path);
    let mut text = decode(tree.texts.read(&tree.path(path)).ok()?)?;
    if text.starts_with('\u{feff}') {
        text.remove(0);
    }
    if text.contains('\r') {
        text = text.replace("\r\n", "\n").replace('\r', "\n");
    }

    let extension = path.rsplit_once('.').map_or("", |(_, extension)| extension);
    Some(Dialect::from_name(extension).translate(text))
}

fn decode(mut bytes: Vec<u8>) -> Option<String> {
    // Scripts start with ASCII, so the zeros show UTF-16 even without a byte order mark.
    match bytes[..] {
        [1..0x80, 0, 1..0x80, 0, ..] => drop(bytes.splice(0..0, [0xff, 0xfe])),
        [0, 1..0x80, 0, 1..0x80, ..] => drop(bytes.splice(0..0, [0xfe, 0xff])),
        _ => {}
    }

    if matches!(bytes[..], [0xff, 0xfe, ..] | [0xfe, 0xff, ..]) {
        return source::decode(bytes).ok();
    }
    String::from_utf8(bytes).map_or_else(|error| windows_1252(error.as_bytes()), Some)
}

fn windows_1252(bytes: &[u8]) -> Option<String> {
    let character = |&byte: &u8| match byte {
        0 => None,
        0x80..0xa0 => Some(WINDOWS_1252[usize::from(byte - 0x80)]),
        _ => Some(char::from(byte)),
    };
    bytes.strip_prefix(b"\xef\xbb\xbf").unwrap_or(bytes).iter().map(character).collect()
}
