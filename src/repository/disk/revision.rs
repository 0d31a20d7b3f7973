//! Reads the files of a repository at a revision as a checkout has them, by running Git.

use std::collections::{BTreeMap, BTreeSet};
use std::fmt;
use std::io::{self, BufRead, BufReader, ErrorKind, Read, Write};
use std::path::{Path, PathBuf};
use std::process::{Child, ChildStdin, ChildStdout, Stdio};
use std::sync::atomic::{AtomicUsize, Ordering};
use std::sync::{Mutex, MutexGuard, OnceLock, PoisonError};

use ring::digest::{Context, SHA256};
use rustc_hash::FxHashMap;
use sha1::{Digest, Sha1};
use swarm_plan_core::source::Files;

use crate::repository::disk::git::{self, command as git};
use crate::repository::disk::history::Staged;
use crate::repository::disk::{Disk, clean, ignores, present_names, read_present, read_regular};

/// The most symbolic links that one path can lead through, as on Linux.
const MAX_LINKS: usize = 40;

/// The size in bytes of the largest file that is kept after it was read, and that of all kept files.
const MAX_KEPT: usize = 1 << 18;
const MAX_KEPT_IN_TOTAL: usize = 64 << 20;

/// A revision of a repository.
pub struct Revision {
    /// The absolute path of the root of the repository.
    pub(super) root: PathBuf,
    /// The full hash of the commit, or of the tree that is being committed.
    pub(super) commit: String,
    /// Whether [`Disk`] shows it in place of the work tree.
    is_shown: bool,
    /// The path of the first file that matters, and whose content Git could not give.
    pub(crate) lost: OnceLock<String>,
    /// The entries of the commit, by their paths from the root. Listed on first use.
    entries: OnceLock<BTreeMap<String, Entry>>,
    /// The content of files that were read and are the same on disk, by their paths from the root.
    unchanged: Mutex<FxHashMap<String, Vec<u8>>>,
    /// The stored content of the other files that were read, and what a checkout does to it.
    changed: Mutex<FxHashMap<String, (Vec<u8>, Conversion)>>,
    /// The size of the content in `unchanged` and `changed`.
    kept_bytes: AtomicUsize,
    /// `git cat-file --batch`.
    blobs: Mutex<Git>,
    /// `git check-attr --stdin`, started on first use.
    attributes: OnceLock<Option<Mutex<Git>>>,
    /// The differences to the index, listed on first use.
    staged: OnceLock<Staged>,
    /// The absolute paths of the untracked files that count as they are today, like ignored ones.
    unversioned: BTreeSet<PathBuf>,
}

#[derive(Debug)]
enum Entry {
    /// Holds the hash of its content, in hexadecimal.
    File(String),
    Link,
    /// Holds the hash of its commit, and that revision once it has been opened.
    Submodule(String, OnceLock<Option<Box<Revision>>>),
}

/// Where a checkout gets a file from.
enum Origin<'a> {
    /// The file of the commit with this path from the root.
    Commit(String),
    /// The commit does not have the content, so only today's file at this absolute path is known.
    Disk(PathBuf),
    /// A submodule has the file with this absolute path.
    Submodule(&'a Revision, PathBuf),
    Missing,
}

/// What Git does to a file when it checks it out.
#[derive(Clone, Copy, Debug, Default)]
struct Conversion {
    /// Whether a program, such as git-crypt or Git LFS, makes the content.
    is_filtered: bool,
    /// Whether its attributes change its line ends or its encoding.
    is_converted: bool,
    /// Whether its attributes make Git store LF for CRLF, or forbid that. `None` leaves it to `core.autocrlf`.
    normalizes: Option<bool>,
    /// Whether its attributes cannot be read.
    is_unknown: bool,
}

/// A Git process that answers requests on its standard input.
struct Git {
    child: Child,
    requests: ChildStdin,
    responses: BufReader<ChildStdout>,
}

impl Git {
    fn start(root: &Path, args: &[&str]) -> io::Result<Mutex<Self>> {
        let mut child =
            git(root).args(args).stdin(Stdio::piped()).stdout(Stdio::piped()).spawn()?;
        let (requests, responses) =
            child.stdin.take().zip(child.stdout.take()).ok_or(ErrorKind::BrokenPipe)?;
        Ok(Mutex::new(Self { child, requests, responses: BufReader::new(responses) }))
    }

    /// Asks `git cat-file --batch` for the object with this name.
    fn object(&mut self, name: &str) -> io::Result<Object> {
        if name.contains('\n') {
            return Err(ErrorKind::NotFound.into());
        }
        self.requests.write_all(format!("{name}\n").as_bytes())?;
        let mut line = String::new();
        self.responses.read_line(&mut line)?;
        // The response is `<hash> <type> <size>`, or the request followed by `missing`.
        let words: Vec<&str> = line.trim_end().split(' ').collect();
        let [hash, kind, size] = words[..] else { return Err(ErrorKind::NotFound.into()) };
        let size: usize = size.parse().map_err(|_| ErrorKind::NotFound)?;
        let mut content = vec![0; size + 1];
        self.responses.read_exact(&mut content)?;
        content.pop();
        Ok(Object { hash: hash.to_owned(), is_blob: kind == "blob", content })
    }
}

impl Drop for Revision {
    fn drop(&mut self) {
        for git in self.attributes.get_mut().into_iter().flatten().chain([&mut self.blobs]) {
            let child = &mut git.get_mut().unwrap_or_else(PoisonError::into_inner).child;
            // Killing the process is safe, because it only reads.
            let _ = child.kill().and_then(|()| child.wait());
        }
    }
}

/// An object in the database of Git.
struct Object {
    /// In hexadecimal.
    hash: String,
    is_blob: bool,
    content: Vec<u8>,
}

impl fmt::Debug for Revision {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "Revision({})", self.commit)
    }
}

impl Revision {
    /// Opens a revision of the repository at `root`. Returns `None` if the revision does not exist.
    ///
    /// # Errors
    ///
    /// Git cannot be run.
    pub fn open(root: &Path, name: &str) -> io::Result<Option<Self>> {
        let mut revision = Self::start(root, String::new(), false)?;
        let git = revision.blobs.get_mut().unwrap_or_else(PoisonError::into_inner);
        // Git exits at once if it refuses the repository.
        let Ok(commit) = git.object(&format!("{name}^{{commit}}")) else { return Ok(None) };
        revision.commit = commit.hash;
        Ok(Some(revision))
    }

    /// Opens the commit or tree with this hash for [`Disk`] to show. Fails if Git cannot list it.
    pub(super) fn as_work_tree(root: &Path, hash: String) -> io::Result<Self> {
        let tree = Self::start(root, hash, true)?;
        tree.entries()?;
        Ok(tree)
    }

    fn start(root: &Path, commit: String, is_shown: bool) -> io::Result<Self> {
        Ok(Self {
            root: root.to_owned(),
            commit,
            is_shown,
            lost: OnceLock::new(),
            entries: OnceLock::new(),
            unchanged: Mutex::default(),
            changed: Mutex::default(),
            kept_bytes: AtomicUsize::new(0),
            blobs: Git::start(root, &["cat-file", "--batch"])?,
            attributes: OnceLock::new(),
            staged: OnceLock::new(),
            unversioned: BTreeSet::new(),
        })
    }

    /// Reads a file as it is today. The tree that [`Disk`] shows cannot ask that.
    fn today(&self, path: &Path) -> io::Result<Vec<u8>> {
        if self.is_shown { read_present(path) } else { Disk.read(path) }
    }

    /// Returns the sorted paths of the files, links and submodules.
    pub(super) fn paths(&self) -> impl Iterator<Item = &String> {
        self.entries().into_iter().flat_map(BTreeMap::keys)
    }

    /// Whether the shown tree lacks a file that `HEAD` and the work tree have, without ignoring it.
    pub(super) fn removes(&self, path: &Path) -> bool {
        let name = clean(path).strip_prefix(&self.root).ok().and_then(git::slashed);
        path.is_file()
            && name.is_some_and(|it| self.staged().changed.contains(&it))
            && matches!(self.origin(path), Ok(Origin::Missing))
    }

    /// Whether the shown tree changes a file, and stores it as it is on disk. Its filter, if any, is not set up.
    pub(super) fn adds_verbatim(&self, path: &Path) -> bool {
        let Ok(Origin::Commit(name)) = self.origin(path) else { return false };
        self.staged().changed.contains(&name) && self.show(&name).ok() == read_present(path).ok()
    }

    /// Takes the files at these absolute paths from the disk if the commit lacks them.
    pub(crate) fn with_unversioned(mut self, paths: BTreeSet<PathBuf>) -> Self {
        self.unversioned = paths;
        self
    }

    /// Returns the sorted paths of all files, relative to the root and with `/` as the separator.
    /// Skips links and names that are not UTF-8.
    ///
    /// # Errors
    ///
    /// Git cannot be run.
    pub fn files(&self) -> io::Result<Vec<String>> {
        let files = self.entries()?.iter().filter(|it| matches!(it.1, Entry::File(_)));
        Ok(files.map(|it| it.0.clone()).collect())
    }

    /// Like [`Self::files`], for what is checked out: with submodules, and within a sparse checkout.
    pub(crate) fn files_with_submodules(&self) -> io::Result<Vec<String>> {
        let mut files = self.files()?;
        if git::is_sparse(&self.root) {
            files.retain(|it| !git::is_withheld(&self.root.join(it)));
        }
        for (path, entry) in self.entries()? {
            let inner = self.submodule(path, entry).map(Self::files_with_submodules).transpose()?;
            files.extend(inner.into_iter().flatten().map(|it| format!("{path}/{it}")));
        }
        files.sort_unstable();
        Ok(files)
    }

    /// Opens the commit that an entry names, if it is a submodule that is checked out.
    fn submodule<'a>(&self, path: &str, entry: &'a Entry) -> Option<&'a Self> {
        let Entry::Submodule(commit, opened) = entry else { return None };
        let open = || {
            let root = self.root.join(path);
            git::folder(&root)?;
            let mut submodule = Box::new(Self::open(&root, commit).ok()??);
            submodule.is_shown = self.is_shown;
            Some(submodule)
        };
        opened.get_or_init(open).as_deref()
    }

    /// Returns the differences between this revision and the index, or between `HEAD` and the shown tree.
    pub(crate) fn staged(&self) -> &Staged {
        let base = if self.is_shown { "HEAD" } else { &self.commit };
        self.staged.get_or_init(|| Staged::since(&self.root, base))
    }

    /// Whether the file at an absolute path has another content in the work tree, or only one side has it.
    pub(crate) fn differs(&self, path: &Path) -> bool {
        self.read(path).ok() != Disk.read(path).ok() || self.hides_change(path)
    }

    fn entries(&self) -> io::Result<&BTreeMap<String, Entry>> {
        if let Some(entries) = self.entries.get() {
            return Ok(entries);
        }
        let output =
            git(&self.root).args(["ls-tree", "-r", "-z", "--full-tree", &self.commit]).output()?;
        if !output.status.success() {
            return Err(self.lacks("the list of files"));
        }
        let lines = output.stdout.split(|it| *it == 0).filter_map(|it| str::from_utf8(it).ok());
        // `100644 blob <hash>\tpath`
        let entries = lines.filter_map(|line| {
            let (head, path) = line.split_once('\t')?;
            let entry = match head.get(..2)? {
                "12" => Entry::Link,
                "16" => Entry::Submodule(head.rsplit(' ').next()?.to_owned(), OnceLock::new()),
                _ => Entry::File(head.rsplit(' ').next()?.to_owned()),
            };
            Some((path.to_owned(), entry))
        });
        Ok(self.entries.get_or_init(|| entries.collect()))
    }

    /// Returns the error for something that the commit has, and that Git cannot give.
    pub(crate) fn lacks(&self, what: &str) -> io::Error {
        let advice = "in a partial clone, the remote must be reachable";
        io::Error::other(format!("git cannot read {what} of {:.8}; {advice}", self.commit))
    }

    /// Follows the symbolic links of the commit in an absolute path.
    fn origin(&self, path: &Path) -> io::Result<Origin<'_>> {
        let (entries, mut path) = (self.entries()?, clean(path));
        for _ in 0..MAX_LINKS {
            // Files outside the repository have no history.
            let Ok(inside) = path.strip_prefix(&self.root) else { return Ok(Origin::Disk(path)) };
            let text = inside.to_str().ok_or(ErrorKind::NotFound)?;
            let text = if cfg!(windows) { text.replace('\\', "/") } else { text.to_owned() };
            let mut ends = text.match_indices('/').map(|it| it.0).chain([text.len()]);
            match ends.find_map(|end| Some((end, entries.get(&text[..end])?))) {
                Some((end, Entry::File(_))) if end == text.len() => {
                    return Ok(Origin::Commit(text));
                }
                Some((end, Entry::Link)) => {
                    let target = String::from_utf8_lossy(&self.show(&text[..end])?).into_owned();
                    let link = self.root.join(&text[..end]);
                    path = clean(
                        &link.with_file_name(target).join(text[end..].trim_start_matches('/')),
                    );
                }
                Some((end, entry @ Entry::Submodule(..))) => {
                    return Ok(match self.submodule(&text[..end], entry) {
                        Some(submodule) => Origin::Submodule(submodule, path),
                        None => Origin::Disk(path),
                    });
                }
                None if path.is_file()
                    && (self.unversioned.contains(&path) || Disk.is_ignored(&path)) =>
                {
                    return Ok(Origin::Disk(path));
                }
                Some((_, Entry::File(_))) | None => break,
            }
        }
        Ok(Origin::Missing)
    }

    /// Asks for the attributes of a path from the root.
    fn conversion(&self, path: &str) -> io::Result<Conversion> {
        const ATTRIBUTES: [&str; 5] = ["text", "filter", "eol", "ident", "working-tree-encoding"];
        if let Some((_, known)) = self.changed().get(path) {
            return Ok(*known);
        }
        // Git would wait forever for a named pipe.
        let folders = Path::new(path).ancestors().skip(1).map(|it| it.join(".gitattributes"));
        let mut read = folders.chain([".git/info/attributes".into()]);
        if read.any(|it| self.root.join(it).metadata().is_ok_and(|it| !it.is_file())) {
            return Ok(Conversion { is_unknown: true, ..Conversion::default() });
        }
        let start = || {
            Git::start(&self.root, &[&["check-attr", "--stdin", "-z"][..], &ATTRIBUTES].concat())
                .ok()
        };
        let git = self.attributes.get_or_init(start).as_ref().ok_or(ErrorKind::BrokenPipe)?;
        let git = &mut *git.lock().unwrap_or_else(PoisonError::into_inner);
        write!(git.requests, "{path}\0")?;
        git.requests.flush()?;
        let mut conversion = Conversion::default();
        for attribute in ATTRIBUTES {
            // The response is the path, the attribute and its value.
            let mut value = Vec::new();
            for _ in 0..3 {
                value.clear();
                git.responses.read_until(0, &mut value)?;
            }
            let is_set = !matches!(&value[..], b"" | b"unspecified\0" | b"unset\0" | b"lf\0");
            match attribute {
                "filter" => conversion.is_filtered = is_set,
                "text" => conversion.normalizes = (value != b"unspecified\0").then_some(is_set),
                "eol" if value == b"lf\0" => {
                    conversion.normalizes = conversion.normalizes.or(Some(true));
                }
                _ => conversion.is_converted |= is_set,
            }
        }
        Ok(conversion)
    }

    /// Whether a file has already been read, and was the same on disk. `path` is relative to the root.
    fn is_known_unchanged(&self, path: &str) -> bool {
        self.unchanged().contains_key(path)
    }

    /// Whether there is room to keep the content of a file, which then counts as taken.
    fn can_keep(&self, content: &[u8]) -> bool {
        content.len() <= MAX_KEPT
            && self.kept_bytes.fetch_add(content.len(), Ordering::Relaxed) < MAX_KEPT_IN_TOTAL
    }

    fn unchanged(&self) -> MutexGuard<'_, FxHashMap<String, Vec<u8>>> {
        self.unchanged.lock().unwrap_or_else(PoisonError::into_inner)
    }

    fn changed(&self) -> MutexGuard<'_, FxHashMap<String, (Vec<u8>, Conversion)>> {
        self.changed.lock().unwrap_or_else(PoisonError::into_inner)
    }

    /// Returns the content that a checkout gives a file of the commit. For a filtered file, that is
    /// today's content: a filter is a program, and none is run.
    fn check_out(&self, path: &str) -> io::Result<Vec<u8>> {
        if let Some(content) = self.unchanged().get(path) {
            return Ok(content.clone());
        }
        let today = self.today(&self.root.join(path));
        // Most files are unchanged, and hashing one is faster than asking Git for it.
        if let (Some(Entry::File(hash)), Ok(content)) = (self.entries()?.get(path), &today)
            && has_hash(content, hash)
        {
            if self.can_keep(content) {
                self.unchanged().insert(path.to_owned(), content.clone());
            }
            return today;
        }
        if today.is_err() && git::is_withheld(&self.root.join(path)) {
            return today;
        }
        let Ok((blob, conversion)) = self.stored(path) else {
            if today.is_ok() || self.staged().changed.contains(path) {
                self.lost.get_or_init(|| path.to_owned());
            }
            return Err(self.lacks(path));
        };
        if self.is_shown && !conversion.is_filtered && !conversion.is_converted {
            return Ok(blob);
        }
        let is_normalized = |content: &Vec<u8>| {
            let converts = || git::converts_line_ends(&self.root);
            let kept =
                content.iter().enumerate().filter(|(at, _)| !content[*at..].starts_with(b"\r\n"));
            kept.map(|it| it.1).eq(&blob) && conversion.normalizes.unwrap_or_else(converts)
        };
        if conversion.is_filtered || today.as_ref().is_ok_and(is_normalized) {
            return today;
        }
        // `core.autocrlf` converts without an attribute.
        let may_differ = conversion.is_converted || today.is_ok_and(|it| it.contains(&b'\r'));
        if conversion.is_unknown || !may_differ {
            return Ok(blob);
        }
        let object = format!("{}:{path}", self.commit);
        let output = git(&self.root).args(["cat-file", "--filters", &object]).output()?;
        Ok(if output.status.success() { output.stdout } else { blob })
    }

    /// Returns the stored content of a file with its conversion, and asks Git only once for a small one.
    fn stored(&self, path: &str) -> io::Result<(Vec<u8>, Conversion)> {
        if let Some(known) = self.changed().get(path) {
            return Ok(known.clone());
        }
        let stored = (self.show(path)?, self.conversion(path)?);
        if self.can_keep(&stored.0) {
            self.changed().insert(path.to_owned(), stored.clone());
        }
        Ok(stored)
    }

    /// Returns the stored content of a file or link. `path` is relative to the root.
    pub(crate) fn show(&self, path: &str) -> io::Result<Vec<u8>> {
        let git = &mut *self.blobs.lock().unwrap_or_else(PoisonError::into_inner);
        let object = match self.entries.get().and_then(|it| it.get(path)) {
            // For a path, Git would read the directories that lead to it each time.
            Some(Entry::File(hash)) => git.object(hash)?,
            _ => git.object(&format!("{}:{path}", self.commit))?,
        };
        if object.is_blob { Ok(object.content) } else { Err(ErrorKind::IsADirectory.into()) }
    }
}

/// Whether Git stores `content` under this hexadecimal hash.
fn has_hash(content: &[u8], hash: &str) -> bool {
    let header = format!("blob {}\0", content.len());
    // ring's SHA-1 does not use the instructions that processors have for it.
    let digest = if hash.len() == 40 {
        Sha1::new().chain_update(header).chain_update(content).finalize().to_vec()
    } else {
        let mut hasher = Context::new(&SHA256);
        hasher.update(header.as_bytes());
        hasher.update(content);
        hasher.finish().as_ref().to_vec()
    };
    let bytes =
        (0..hash.len()).step_by(2).map(|at| u8::from_str_radix(hash.get(at..at + 2)?, 16).ok());
    bytes.eq(digest.into_iter().map(Some))
}

impl Files for Revision {
    fn file_names(&self, directory: &Path) -> Vec<String> {
        let name = |path: &PathBuf| {
            let mut steps = path.strip_prefix(directory).ok()?.iter();
            let first = steps.next()?.to_str()?;
            Some(if steps.next().is_some() { format!("{first}/") } else { first.to_owned() })
        };
        let mut names: BTreeSet<_> = self.committed(directory).iter().filter_map(name).collect();
        // A checkout also has links, and the files that Git ignores.
        let is_there =
            |it: &String| !matches!(self.origin(&directory.join(it)), Ok(Origin::Missing));
        names.extend(present_names(directory).into_iter().filter(is_there));
        names.into_iter().collect()
    }

    fn committed(&self, path: &Path) -> Vec<PathBuf> {
        let path = clean(path);
        let inside = path.strip_prefix(&self.root).ok().and_then(Path::to_str);
        let (Some(inside), Ok(entries)) = (inside, self.entries()) else { return Vec::new() };
        let start = if cfg!(windows) { inside.replace('\\', "/") } else { inside.to_owned() };
        let below = entries.range(start.clone()..).take_while(|it| it.0.starts_with(&start));
        let files =
            below.filter(|it| matches!(it.1, Entry::File(_))).map(|it| self.root.join(it.0));
        files.filter(|it| it.starts_with(&path)).collect()
    }

    fn read(&self, path: &Path) -> io::Result<Vec<u8>> {
        match self.origin(path)? {
            Origin::Commit(name) => self.check_out(&name),
            Origin::Disk(path) => self.today(&path),
            Origin::Submodule(submodule, path) => submodule.read(&path),
            Origin::Missing => Err(ErrorKind::NotFound.into()),
        }
    }

    fn size(&self, path: &Path) -> io::Result<u64> {
        // `.git` is in no commit, but callers look for it to find the root.
        if path == self.root.join(".git") {
            return Err(ErrorKind::IsADirectory.into());
        }
        self.read(path).map(|it| it.len() as u64)
    }

    fn hides_change(&self, path: &Path) -> bool {
        let Ok(Origin::Commit(name)) = self.origin(path) else { return false };
        !self.is_known_unchanged(&name)
            && self.conversion(&name).is_ok_and(|it| it.is_filtered)
            && (self.staged().changed.contains(&name)
                || !super::touched::below(&self.root, &name, &[]).is_empty())
    }

    fn is_tracked(&self, path: &Path) -> bool {
        match self.origin(path) {
            Ok(Origin::Submodule(submodule, path)) => submodule.is_tracked(&path),
            origin => matches!(origin, Ok(Origin::Commit(_))),
        }
    }

    /// Whether the commit does not have the content of the file, so that [`Files::read`] has today's.
    fn is_ignored(&self, path: &Path) -> bool {
        match self.origin(path) {
            Ok(Origin::Commit(path)) => self.conversion(&path).is_ok_and(|it| it.is_filtered),
            Ok(Origin::Disk(_)) => true,
            Ok(Origin::Submodule(submodule, path)) => submodule.is_ignored(&path),
            Ok(Origin::Missing) | Err(_) => {
                ignores::is_ignored_by(path, &|list| match self.origin(list) {
                    Ok(Origin::Commit(name)) => self.check_out(&name).ok(),
                    _ => read_regular(list).ok(),
                })
            }
        }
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
