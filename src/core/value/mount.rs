//! The short syntax of `volumes`: `[SOURCE:]TARGET[:OPTIONS]`.

use std::ops::Range;

use crate::value::keyword::MountType;
use crate::value::quote::is_letter;
use crate::value::{Part, ValueParseError};

/// The type of a mount.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Kind {
    /// A named volume, or an anonymous one if there is no source.
    Volume,
    /// A path on the node.
    Bind,
}

impl Kind {
    /// Returns the value of `type` in the long syntax.
    pub fn as_str(self) -> &'static str {
        match self {
            Self::Volume => MountType::Volume.as_str(),
            Self::Bind => MountType::Bind.as_str(),
        }
    }
}

/// One item of `volumes` in short syntax.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Mount {
    pub kind: Kind,
    /// The source as written. For a bind mount, Docker sends the result of `path::resolve_bind`.
    pub source: Option<Part>,
    pub target: Part,
    pub read_only: bool,
    pub nocopy: bool,
    /// The last propagation option, such as `rslave`. On a volume it makes the deploy fail.
    pub propagation: Option<Part>,
    /// The options that Docker silently ignores, such as `z`, `cached` and misspellings.
    pub ignored_options: Vec<Part>,
}

/// The reason why a mount is invalid.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
pub enum Reason {
    #[error("invalid empty volume spec")]
    Empty,
    #[error("invalid spec: {text}: empty section between colons")]
    EmptySection { text: String },
    #[error("invalid spec: {text}: too many colons")]
    TooManyColons { text: String },
}

/// Reads a mount in short syntax, `[SOURCE:]TARGET[:OPTIONS]`, such as `data:/var/lib/data:ro`. A source that
/// looks like a path makes it a bind mount, and a target alone is an anonymous volume.
pub fn read(text: &str) -> Result<Mount, ValueParseError<Reason>> {
    if text.is_empty() {
        return Err(ValueParseError::new(Reason::Empty, 0..0));
    }

    let sections = sections(text);
    let ends_at_colon = |section: &Range<usize>| text[section.end..].starts_with(':');

    // Find the indexes of the source, the target and the first section with options. The source is the first section
    // that a colon ends, so `data:/data:ro` gives 0, 1 and 2. A lone `/data` has neither source nor options.
    let source = sections.iter().position(ends_at_colon);
    let (target, first_option) = match source {
        None => (sections.len() - 1, sections.len()),
        Some(0) => (1, 2),
        // Docker also splits at NUL characters. Only those can end a section before the source, and the last
        // such section is then the target.
        Some(source) => (source - 1, source + 1),
    };

    for (index, section) in sections.iter().enumerate() {
        if section.is_empty() {
            let reason = Reason::EmptySection { text: text.to_owned() };
            return Err(ValueParseError::new(reason, section.clone()));
        }
        // No colon may follow the options, as one does in `data:/data:ro:z`.
        if index >= first_option && ends_at_colon(section) {
            let reason = Reason::TooManyColons { text: text.to_owned() };
            return Err(ValueParseError::new(reason, section.end..text.len()));
        }
    }

    let part = |index: usize| Part::of(text, sections[index].clone());
    let source = source.map(part);
    let is_bind = source.as_ref().is_some_and(|it| is_path(&it.text));
    let mut mount = Mount {
        kind: if is_bind { Kind::Bind } else { Kind::Volume },
        source,
        target: part(target),
        read_only: false,
        nocopy: false,
        propagation: None,
        ignored_options: Vec::new(),
    };
    for section in &sections[first_option..] {
        mount.add_options(text, section.clone());
    }
    Ok(mount)
}

/// Returns the byte ranges between the separators; at least one. Colons and NUL characters separate,
/// except for the colon of a drive such as `C:`, and in a text of one or two bytes.
fn sections(text: &str) -> Vec<Range<usize>> {
    let mut found = Vec::new();
    let mut start = 0;
    let has_separators = text.len() > 2;
    for (at, separator) in text.match_indices([':', '\0']) {
        if has_separators && (separator != ":" || !is_drive(&text[start..at])) {
            found.push(start..at);
            start = at + 1;
        }
    }
    found.push(start..text.len());
    found
}

impl Mount {
    /// Applies the options of a volume in the short syntax, such as the `ro,nocopy` of `data:/data:ro,nocopy`. They are
    /// the bytes `range` of `text`. Docker silently ignores those that it doesn't know.
    fn add_options(&mut self, text: &str, range: Range<usize>) {
        let mut start = range.start;
        for option in text.get(range).unwrap_or_default().split(',') {
            let end = start + option.len();
            let part = Part::of(text, start..end);
            match option {
                "ro" => self.read_only = true,
                "rw" => self.read_only = false,
                "nocopy" => self.nocopy = true,
                "private" | "rprivate" | "shared" | "rshared" | "slave" | "rslave" => {
                    self.propagation = Some(part);
                }
                _ => self.ignored_options.push(part),
            }
            start = end + 1;
        }
    }
}

/// Whether a section is a single letter, so that Docker treats it and the next colon as a Windows
/// drive.
fn is_drive(section: &str) -> bool {
    let mut chars = section.chars();
    matches!((chars.next(), chars.next()), (Some(c), None) if is_letter(c))
}

/// Whether a source is a path and not the name of a volume.
fn is_path(source: &str) -> bool {
    let mut chars = source.chars();
    let first = chars.next().is_some_and(is_letter);
    source.starts_with(['.', '/', '~'])
        || source.starts_with(r"\\")
        || (first && chars.next() == Some(':'))
}

#[cfg(test)]
mod tests {
    use super::{Kind, read};

    #[test]
    fn sections_become_source_target_and_options() {
        for (text, kind, source, target, tail) in [
            ("data", Kind::Volume, None, "data", ""),
            ("data:/data", Kind::Volume, Some("data"), "/data", ""),
            ("data:/data:ro", Kind::Volume, Some("data"), "/data", "ro"),
            ("data:/data:RO", Kind::Volume, Some("data"), "/data", "ignored RO"),
            ("data:/data:ro,nocopy", Kind::Volume, Some("data"), "/data", "ro nocopy"),
            (
                "data:/data:z,cached",
                Kind::Volume,
                Some("data"),
                "/data",
                "ignored z ignored cached",
            ),
            ("/a:/b:ro,rw", Kind::Bind, Some("/a"), "/b", ""),
            ("/a:/b:rw,ro", Kind::Bind, Some("/a"), "/b", "ro"),
            ("/a:/b:slave,shared", Kind::Bind, Some("/a"), "/b", "shared"),
            ("/a:/b: ro", Kind::Bind, Some("/a"), "/b", "ignored  ro"),
            (":", Kind::Volume, None, ":", ""),
            ("d:", Kind::Volume, None, "d:", ""),
            ("./", Kind::Volume, None, "./", ""),
            ("./a", Kind::Volume, None, "./a", ""),
            ("./a:/b", Kind::Bind, Some("./a"), "/b", ""),
            ("..:/b", Kind::Bind, Some(".."), "/b", ""),
            ("~:/b", Kind::Bind, Some("~"), "/b", ""),
            ("a:/a", Kind::Volume, None, "a:/a", ""),
            ("é:/a", Kind::Volume, None, "é:/a", ""),
            ("éé:/a", Kind::Volume, Some("éé"), "/a", ""),
            ("1:/a", Kind::Volume, Some("1"), "/a", ""),
            ("a:/a:ro", Kind::Bind, Some("a:/a"), "ro", ""),
            (r"C:\a:D:\b", Kind::Bind, Some(r"C:\a"), r"D:\b", ""),
            ("name:D:", Kind::Volume, Some("name"), "D:", ""),
            ("//./pipe/x://./pipe/x", Kind::Bind, Some("//./pipe/x"), "//./pipe/x", ""),
            (r"\\.\pipe\x:/b", Kind::Bind, Some(r"\\.\pipe\x"), "/b", ""),
            (r"\a:/b", Kind::Volume, Some(r"\a"), "/b", ""),
            (" /a:/b", Kind::Volume, Some(" /a"), "/b", ""),
            ("ab:c:d:ro", Kind::Volume, Some("ab"), "c:d", "ro"),
            ("ab:c:d:e:f", Kind::Volume, Some("ab"), "c:d", "ignored e:f"),
            ("a:b:c:d", Kind::Bind, Some("a:b"), "c:d", ""),
        ] {
            let mount = read(text).expect(text);
            let mut words = Vec::new();
            words.extend(mount.read_only.then_some("ro"));
            words.extend(mount.nocopy.then_some("nocopy"));
            words.extend(mount.propagation.as_ref().map(|it| it.text.as_str()));
            words.extend(mount.ignored_options.iter().flat_map(|it| ["ignored", &it.text]));
            assert_eq!(mount.source.as_ref().map(|it| it.text.as_str()), source, "{text}");
            assert_eq!((mount.kind, mount.target.text.as_str()), (kind, target), "{text}");
            assert_eq!(words.join(" "), tail, "{text}");
        }
    }

    #[test]
    fn parts_have_byte_ranges() {
        let mount = read("./é:/b:ro,z,rslave").expect("a mount");
        assert_eq!(mount.source.map(|it| it.range), Some(0..4));
        assert_eq!(mount.target.range, 5..7);
        assert_eq!(mount.ignored_options.first().map(|it| it.range.clone()), Some(11..12));
        assert_eq!(mount.propagation.map(|it| it.range), Some(13..19));
    }

    #[test]
    fn errors_have_dockers_message_and_a_range() {
        for (text, message, range) in [
            ("", "invalid empty volume spec", 0..0),
            ("data:/data:", "invalid spec: data:/data:: empty section between colons", 11..11),
            ("data::ro", "invalid spec: data::ro: empty section between colons", 5..5),
            (":/data", "invalid spec: :/data: empty section between colons", 0..0),
            ("data:/data:ro:x", "invalid spec: data:/data:ro:x: too many colons", 13..15),
            ("/a:/b:ro:", "invalid spec: /a:/b:ro:: too many colons", 8..9),
            ("/a:", "invalid spec: /a:: empty section between colons", 3..3),
        ] {
            let error = read(text).expect_err(text);
            assert_eq!((error.to_string().as_str(), error.range), (message, range));
        }
    }
}
