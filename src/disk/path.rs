//! Paths made absolute and relative. Most are tidy, and need not be taken apart for that.

use std::io;
use std::path::{Path, PathBuf};
use std::sync::OnceLock;

/// An absolute path. The current folder is asked for once, and not for each of a thousand stacks.
pub(crate) fn absolute(path: &Path) -> io::Result<PathBuf> {
    static HERE: OnceLock<PathBuf> = OnceLock::new();
    let here = HERE.get_or_init(|| std::env::current_dir().unwrap_or_default());
    // An empty path is none, and not the current folder.
    let is_whole = path.is_absolute() || path.as_os_str().is_empty();
    let whole = if is_whole { path.to_owned() } else { here.join(path) };
    if is_tidy(&whole) { Ok(whole) } else { std::path::absolute(whole) }
}

/// A path as seen from a folder, as by [`Path::strip_prefix`]; none where it lies elsewhere.
pub(crate) fn below<'a>(path: &'a Path, folder: &Path) -> Option<&'a Path> {
    let quickly = || path.to_str()?.strip_prefix(folder.to_str()?)?.strip_prefix('/');
    let is_plain = is_tidy(path) && !folder.as_os_str().is_empty();
    is_plain.then(quickly).flatten().map(Path::new).or_else(|| path.strip_prefix(folder).ok())
}

/// Whether a path is absolute and certainly has no `.`, no `..`, no `//` and no `/` at its end.
pub(crate) fn is_tidy(path: &Path) -> bool {
    let text = path.as_os_str().as_encoded_bytes();
    let [b'/', rest @ ..] = text else { return false };
    // Without an early end, many bytes are compared at once.
    let pairs = text.iter().zip(rest);
    let odd = pairs
        .fold(0, |odd, (a, b)| odd | u8::from(*a == b'/') & u8::from(matches!(b, b'.' | b'/')));
    cfg!(unix) && odd == 0 && !text.ends_with(b"/")
}

#[cfg(test)]
#[expect(clippy::unwrap_used, reason = "a test may panic")]
mod tests {
    use super::*;

    #[test]
    fn the_answers_are_those_of_the_standard_library() {
        let all = ["/", "/a", "/a/", "/ab", "/a/b", "/a//b", "/a/./b", "/a/../b", "/a/.b", "a/b"];
        for path in all.map(Path::new) {
            assert_eq!(absolute(path).unwrap().as_os_str(), std::path::absolute(path).unwrap());
            for folder in all.iter().chain(&["", "a"]).map(Path::new) {
                let expected = path.strip_prefix(folder).ok().map(Path::as_os_str);
                assert_eq!(below(path, folder).map(Path::as_os_str), expected);
            }
        }
    }
}
