//! Reads the files of a repository at a revision, by running Git.

use std::fmt;
use std::io::{self, BufRead, BufReader, ErrorKind, Read, Write};
use std::path::{Path, PathBuf};
use std::process::{Child, ChildStdin, ChildStdout, Command, Stdio};
use std::sync::{Mutex, PoisonError};

use crate::disk::{Disk, clean};
use crate::source::Files;

/// A revision of a repository.
pub struct Revision {
    /// The absolute path of the root of the repository.
    root: PathBuf,
    /// The full hash of the commit.
    commit: String,
    git: Mutex<Git>,
}

/// A running `git cat-file --batch`.
struct Git {
    child: Child,
    requests: ChildStdin,
    responses: BufReader<ChildStdout>,
}

impl fmt::Debug for Revision {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "Revision({})", self.commit)
    }
}

impl Drop for Revision {
    fn drop(&mut self) {
        let git = self.git.get_mut().unwrap_or_else(PoisonError::into_inner);
        // Killing the process is safe, because it only reads.
        let _ = git.child.kill().and_then(|()| git.child.wait());
    }
}

impl Revision {
    /// Opens a revision of the repository at `root`. Returns `None` if the revision does not exist.
    ///
    /// # Errors
    ///
    /// Git cannot be run.
    pub fn open(root: &Path, name: &str) -> io::Result<Option<Self>> {
        let wanted = format!("{name}^{{commit}}");
        let args = ["rev-parse", "--verify", "--quiet", "--end-of-options", &wanted];
        let output = git(root).args(args).output()?;
        let commit = String::from_utf8_lossy(&output.stdout).trim().to_owned();
        if !output.status.success() || commit.is_empty() {
            return Ok(None);
        }
        let mut child = git(root)
            .args(["cat-file", "--batch"])
            .stdin(Stdio::piped())
            .stdout(Stdio::piped())
            .spawn()?;
        let (requests, responses) =
            child.stdin.take().zip(child.stdout.take()).ok_or(ErrorKind::BrokenPipe)?;
        let git = Mutex::new(Git { child, requests, responses: BufReader::new(responses) });
        Ok(Some(Self { root: root.to_owned(), commit, git }))
    }

    /// Returns the sorted paths of all files, relative to the root and with `/` as the separator.
    /// Skips links and names that are not UTF-8.
    ///
    /// # Errors
    ///
    /// Git cannot be run.
    pub fn files(&self) -> io::Result<Vec<String>> {
        let args = ["ls-tree", "-r", "-z", "--full-tree", &self.commit];
        let output = git(&self.root).args(args).output()?;
        let entries = output.stdout.split(|it| *it == 0).filter_map(|it| str::from_utf8(it).ok());
        // `100644 blob <hash>\tpath`
        let files = entries.filter(|it| it.starts_with("100"));
        let mut files: Vec<_> =
            files.filter_map(|it| Some(it.split_once('\t')?.1.to_owned())).collect();
        files.sort_unstable();
        Ok(files)
    }

    /// Returns the content of a file at this revision. `path` is relative to the root.
    fn show(&self, path: &str) -> io::Result<Vec<u8>> {
        if path.contains('\n') {
            return Err(ErrorKind::NotFound.into());
        }
        let git = &mut *self.git.lock().unwrap_or_else(PoisonError::into_inner);
        writeln!(git.requests, "{}:{path}", self.commit)?;
        git.requests.flush()?;
        let mut line = String::new();
        git.responses.read_line(&mut line)?;
        // The response is `<hash> blob <size>`, or the request followed by `missing`.
        let mut words = line.trim_end().rsplit(' ');
        let size = words.next().and_then(|it| it.parse::<usize>().ok());
        let (Some(size), Some(kind)) = (size, words.next()) else {
            return Err(ErrorKind::NotFound.into());
        };
        let mut bytes = vec![0; size + 1];
        git.responses.read_exact(&mut bytes)?;
        bytes.pop();
        if kind == "blob" { Ok(bytes) } else { Err(ErrorKind::IsADirectory.into()) }
    }
}

impl Files for Revision {
    fn read(&self, path: &Path) -> io::Result<Vec<u8>> {
        let path = clean(path);
        match path.strip_prefix(&self.root) {
            Ok(inside) => {
                let text = inside.to_str().ok_or(ErrorKind::NotFound)?;
                self.show(&if cfg!(windows) { text.replace('\\', "/") } else { text.to_owned() })
            }
            // Files outside the repository have no history, so the current version is used.
            Err(_) => Disk.read(&path),
        }
    }

    fn size(&self, path: &Path) -> io::Result<u64> {
        // `.git` is in no commit, but callers look for it to find the root.
        if path == self.root.join(".git") {
            return Err(ErrorKind::IsADirectory.into());
        }
        self.read(path).map(|it| it.len() as u64)
    }
}

/// Returns the short hashes and dates of up to `most` commits that changed any of these files,
/// newest first.
///
/// # Errors
///
/// Git cannot be run.
pub fn recent(root: &Path, files: &[PathBuf], most: usize) -> io::Result<Vec<(String, String)>> {
    let most = format!("--max-count={most}");
    let args = ["log", &most, "--format=%h %cs", "--"];
    let output = git(root).args(args).args(files).output()?;
    let text = String::from_utf8_lossy(&output.stdout).into_owned();
    let commit = |it: &str| it.split_once(' ').map(|(id, day)| (id.to_owned(), day.to_owned()));
    Ok(text.lines().filter_map(commit).collect())
}

fn git(folder: &Path) -> Command {
    let mut command = Command::new("git");
    command.arg("-C").arg(folder).stdin(Stdio::null()).stderr(Stdio::null());
    command
}
