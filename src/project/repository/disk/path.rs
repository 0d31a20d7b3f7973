//! Fast conversions between absolute and relative paths. Most paths are already normalized, and
//! need not be split into components.

use std::io;
use std::path::{Path, PathBuf};
use std::sync::OnceLock;

/// Like [`std::path::absolute`], but queries the current directory only once per process.
pub fn absolute(path: &Path) -> io::Result<PathBuf> {
    static HERE: OnceLock<PathBuf> = OnceLock::new();
    let here = HERE.get_or_init(|| std::env::current_dir().unwrap_or_default());
    // An empty path must be an error, so it is not joined to the current directory.
    let is_complete = path.is_absolute() || path.as_os_str().is_empty();
    let joined = if is_complete { path.to_owned() } else { here.join(path) };
    if is_tidy(&joined) { Ok(joined) } else { std::path::absolute(joined) }
}

/// Like [`Path::strip_prefix`], but faster for normalized paths. Returns `None` if `path` is not
/// under `folder`.
pub fn below<'a>(path: &'a Path, folder: &Path) -> Option<&'a Path> {
    let quickly = || path.to_str()?.strip_prefix(folder.to_str()?)?.strip_prefix('/');
    let is_plain = is_tidy(path) && !folder.as_os_str().is_empty();
    if is_plain && let Some(rest) = quickly() {
        return Some(Path::new(rest));
    }
    path.strip_prefix(folder).ok()
}

/// Returns true only for absolute Unix paths without `.`, `..`, `//` or a trailing `/`. Can return
/// false for such a path too.
pub(crate) fn is_tidy(path: &Path) -> bool {
    let text = path.as_os_str().as_encoded_bytes();
    let [b'/', rest @ ..] = text else { return false };
    // The fold has no early exit, so the compiler can vectorize it.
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
    fn results_match_the_standard_library() {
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
