//! Paths from a stack file, which may come from another system.

/// Where a bind's source or a file really is.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Resolved {
    pub path: String,
    /// The path begins with `~`, which stays because the environment has no `HOME`.
    pub home_missing: bool,
}

/// The source of a bind as Docker sends it: `~` replaced as text, and joined to the directory of
/// the first stack file unless it is absolute on Linux or Windows.
pub fn resolve_bind(source: &str, home: Option<&str>, working_dir: &str) -> Resolved {
    let (path, home_missing) = match (source.strip_prefix('~'), home) {
        (Some(rest), Some(home)) => (format!("{home}{rest}"), false),
        (tilde, _) => (source.to_owned(), tilde.is_some()),
    };
    let is_complete = is_absolute(&path) || is_windows_absolute(&path);
    let path = if is_complete { path } else { resolve(&path, working_dir) };
    Resolved { path, home_missing }
}

/// Returns an absolute path unchanged, and joins a relative one to the directory. `~` is not expanded.
///
/// The Docker CLI follows the rules of the system that it runs on. They are taken from `working_dir`: those
/// of Windows if it starts with a drive or a network share, else those of Unix.
pub fn resolve(path: &str, working_dir: &str) -> String {
    System::of(working_dir).resolve(path, working_dir)
}

/// The path rules of the system on which the Docker CLI runs (Go's `path/filepath`).
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum System {
    Unix,
    Windows,
}

impl System {
    /// Returns the system that an absolute directory belongs to.
    fn of(directory: &str) -> Self {
        let is_windows = !is_absolute(directory) && volume_length(directory) > 0;
        if is_windows { Self::Windows } else { Self::Unix }
    }

    /// docker/cli, `absPath` in `cli/compose/loader/loader.go`.
    fn resolve(self, path: &str, directory: &str) -> String {
        match self {
            Self::Unix if is_absolute(path) => path.to_owned(),
            Self::Unix => join(directory, path),
            Self::Windows if volume_length(path) > 2 || is_windows_absolute(path) => {
                path.to_owned()
            }
            Self::Windows => {
                let (volume, rest) = directory.split_at(volume_length(directory));
                let cleaned = clean(&format!("/{rest}/{path}").replace('\\', "/"));
                format!("{volume}{cleaned}").replace('/', "\\")
            }
        }
    }
}

/// Returns the length in bytes of the prefix that `..` cannot remove on Windows: `C:`, `\\host\share`,
/// `\\?\C:` or `\\?\UNC\host\share`. Returns 0 if there is none.
fn volume_length(path: &str) -> usize {
    let bytes = path.as_bytes();
    match bytes {
        [letter, b':', ..] if letter.is_ascii_alphabetic() => 2,
        [a, b, rest @ ..] if is_slash(*a) && is_slash(*b) => {
            let is_long_share = matches!(rest, [b'?' | b'.', _, b'U', b'N', b'C', b'\\', ..]);
            let mut separators = (2..bytes.len()).filter(|at| is_slash(bytes[*at]));
            separators.nth(if is_long_share { 3 } else { 1 }).unwrap_or(bytes.len())
        }
        _ => 0,
    }
}

/// Whether the path begins with `/`.
pub fn is_absolute(path: &str) -> bool {
    path.starts_with('/')
}

/// Whether the path names a Windows drive or share and begins at its root: `C:\a`, `\\host\share\a`.
pub fn is_windows_absolute(path: &str) -> bool {
    let is_name = |part: &[u8]| part.first().is_some_and(|it| *it != b'.');
    let mut parts = path.as_bytes().split(|it| is_slash(*it));
    match [(); 5].map(|()| parts.next()) {
        [Some([drive, b':']), Some(_), ..] => drive.is_ascii_alphabetic(),
        [Some([]), Some([]), Some(host), Some(share), Some(_)] => is_name(host) && is_name(share),
        _ => false,
    }
}

fn is_slash(byte: u8) -> bool {
    matches!(byte, b'/' | b'\\')
}

/// Go's `path.Join` of two: cleaned, and an empty one is left out.
pub fn join(directory: &str, path: &str) -> String {
    match (directory, path) {
        ("", "") => String::new(),
        ("", one) | (one, "") => clean(one),
        _ => clean(&format!("{directory}/{path}")),
    }
}

/// Go's `path.Clean`: without empty parts and `.`, and with `..` resolved as text.
pub fn clean(path: &str) -> String {
    let rooted = is_absolute(path);
    let mut parts: Vec<&str> = Vec::new();
    for part in path.split('/') {
        match part {
            "" | "." => {}
            ".." if parts.last().is_some_and(|it| *it != "..") => _ = parts.pop(),
            ".." if rooted => {}
            _ => parts.push(part),
        }
    }

    match (rooted, parts.is_empty()) {
        (true, _) => format!("/{}", parts.join("/")),
        (false, true) => ".".to_owned(),
        (false, false) => parts.join("/"),
    }
}

#[cfg(test)]
mod tests {
    use super::{clean, is_windows_absolute, join, resolve_bind};

    #[test]
    fn binds_are_joined_to_the_working_directory_unless_absolute() {
        for (source, path) in [
            ("./a", "/w/d/a"),
            (".", "/w/d"),
            ("..", "/w"),
            ("...", "/w/d/..."),
            ("./a/../b", "/w/d/b"),
            ("~", "/home/me"),
            ("~/a", "/home/me/a"),
            ("~user/a", "/home/meuser/a"),
            ("/a/../b", "/a/../b"),
            (r"C:\a", r"C:\a"),
            ("c:/a", "c:/a"),
            ("a:b", "/w/d/a:b"),
            (r"\\.\pipe\x", r"/w/d/\\.\pipe\x"),
            (r"\\host\share\a", r"\\host\share\a"),
            ("//./pipe/x", "//./pipe/x"),
        ] {
            let resolved = resolve_bind(source, Some("/home/me"), "/w/d");
            assert_eq!((resolved.path.as_str(), resolved.home_missing), (path, false));
        }
        let resolved = resolve_bind("~/a", None, "/w/d");
        assert_eq!((resolved.path.as_str(), resolved.home_missing), ("/w/d/~/a", true));
        assert_eq!(resolve_bind("~/a", Some(""), "/w/d").path, "/a");
    }

    #[test]
    fn windows_paths_are_absolute_from_the_root_of_a_volume() {
        for path in [r"C:\a", "c:/", r"\\a\b\", "//a/b/c", r"\\a\b/c"] {
            assert!(is_windows_absolute(path), "{path}");
        }
        for path in [
            "", "C:", "C:a", r"\a", r"\\a", r"\\a\b", r"\\a\\b", r"\\a\.\b", r"\\.\a\b", "é:/a",
            "//a/b",
        ] {
            assert!(!is_windows_absolute(path), "{path}");
        }
    }

    #[test]
    fn paths_are_cleaned_as_by_go() {
        for (path, cleaned) in [
            ("", "."),
            ("a//b/./c/", "a/b/c"),
            ("a/../..", ".."),
            ("../../a", "../../a"),
            ("/../a", "/a"),
            ("/", "/"),
            ("//", "/"),
        ] {
            assert_eq!(clean(path), cleaned);
        }
        assert_eq!(
            (join("", ""), join("", "a/"), join("/w", "")),
            (String::new(), "a".to_owned(), "/w".to_owned())
        );
    }
}
