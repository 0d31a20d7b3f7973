//! Reads objects and attributes through two Git processes, which all trees of a repository can share.

use std::io::{self, BufRead, ErrorKind, Read};
use std::path::{Path, PathBuf};
use std::sync::atomic::AtomicBool;
use std::sync::{Mutex, MutexGuard, OnceLock, PoisonError};

use ring::digest::{Context, SHA256};
use rustc_hash::FxHashMap;
use sha1::{Digest, Sha1};

use crate::repository::disk::git_process::BatchProcess;
use crate::repository::disk::{LARGEST, git, too_large};

/// The attributes that decide a [`CheckoutConversion`].
const ATTRIBUTES: [&str; 5] = ["text", "filter", "eol", "ident", "working-tree-encoding"];

/// The database of a repository. Each process starts on first use.
#[derive(Default)]
pub(super) struct GitObjects {
    root: PathBuf,
    /// `git cat-file --batch`.
    contents: Mutex<Option<BatchProcess>>,
    /// `git check-attr --stdin`.
    attributes: Mutex<Option<BatchProcess>>,
    /// The sizes in bytes of the objects that were too large to read, by their hashes.
    oversized: Mutex<FxHashMap<String, u64>>,
    /// The answers of `attributes`, by path. They come from the work tree, and so are the same for all commits.
    conversions: Mutex<FxHashMap<String, CheckoutConversion>>,
    converts_line_ends: OnceLock<bool>,
    /// Whether an object that a tree has was missing.
    pub has_lacked: AtomicBool,
}

/// An object in the database of Git.
pub(super) struct Object {
    /// In hexadecimal.
    pub hash: String,
    pub is_blob: bool,
    pub content: Vec<u8>,
}

/// What Git does to a file when it checks it out.
#[derive(Clone, Copy, Debug, Default)]
pub(super) struct CheckoutConversion {
    /// Whether a program, such as git-crypt or Git LFS, makes the content.
    pub is_filtered: bool,
    /// Whether its attributes change its line ends or its encoding.
    pub is_converted: bool,
    /// Whether its attributes make Git store LF for CRLF, or forbid that. `None` leaves it to `core.autocrlf`.
    pub normalizes: Option<bool>,
    /// Whether its attributes cannot be read.
    pub is_unknown: bool,
}

/// A response of `git cat-file --batch`.
enum ObjectResponse {
    Found(Object),
    Missing,
    TooLarge { hash: String, size: u64 },
}

/// Reads up to the byte `end`, and returns what precedes it. Fails if the response stops before that byte.
fn read_field(responses: &mut impl BufRead, end: u8) -> io::Result<String> {
    let mut field = Vec::new();
    responses.read_until(end, &mut field)?;
    let field = field.strip_suffix(&[end]).ok_or(ErrorKind::UnexpectedEof)?;
    Ok(String::from_utf8_lossy(field).into_owned())
}

/// Reads one response of `git cat-file --batch`.
fn read_object(responses: &mut impl BufRead) -> io::Result<ObjectResponse> {
    // The response is `<hash> <type> <size>`, or the request followed by `missing`.
    let header = read_field(responses, b'\n')?;
    let words: Vec<&str> = header.trim_end().split(' ').collect();
    let [hash, kind, size] = words[..] else { return Ok(ObjectResponse::Missing) };
    let Ok(size) = size.parse::<u64>() else { return Ok(ObjectResponse::Missing) };
    let hash = hash.to_owned();

    // A line break follows the content.
    if size > LARGEST {
        // Skip the content, so that the next response can be read.
        io::copy(&mut responses.by_ref().take(size + 1), &mut io::sink())?;
        return Ok(ObjectResponse::TooLarge { hash, size });
    }
    let mut content = vec![0; size as usize + 1];
    responses.read_exact(&mut content)?;
    content.pop();
    Ok(ObjectResponse::Found(Object { hash, is_blob: kind == "blob", content }))
}

/// Reads the response of `git check-attr -z` for the [`ATTRIBUTES`] of one path. They say how a checkout changes the
/// content that Git stores, such as by a filter or by other line endings.
fn read_conversion(responses: &mut impl BufRead) -> io::Result<CheckoutConversion> {
    let mut conversion = CheckoutConversion::default();
    for attribute in ATTRIBUTES {
        // The path and the name of the attribute come first.
        responses.skip_until(0)?;
        responses.skip_until(0)?;
        let value = read_field(responses, 0)?;

        // `eol=lf` counts as not set, because a checkout then keeps the line endings that Git stores.
        let is_set = !matches!(value.as_str(), "unspecified" | "unset" | "lf");
        match attribute {
            "filter" => conversion.is_filtered = is_set,
            // `text` makes Git store LF for CRLF, and `-text` forbids that.
            "text" => conversion.normalizes = (value != "unspecified").then_some(is_set),
            // This implies `text`, unless that attribute says otherwise.
            "eol" if value == "lf" => conversion.normalizes = conversion.normalizes.or(Some(true)),
            // These are `eol=crlf`, `ident` and `working-tree-encoding`.
            _ => conversion.is_converted |= is_set,
        }
    }
    Ok(conversion)
}

impl GitObjects {
    pub(super) fn new(root: &Path) -> Self {
        Self { root: root.to_owned(), ..Self::default() }
    }

    /// Returns the process in a `slot`, and starts it the first time.
    fn started<'a>(
        &self,
        slot: &'a mut Option<BatchProcess>,
        args: &[&str],
    ) -> io::Result<&'a mut BatchProcess> {
        if let Some(process) = slot {
            return Ok(process);
        }

        Ok(slot.insert(BatchProcess::start(git::command(&self.root).args(args))?))
    }

    /// Ends the processes.
    pub(super) fn stop(&mut self) {
        for slot in [&self.contents, &self.attributes] {
            if let Some(mut process) = locked(slot).take() {
                process.stop();
            }
        }
    }

    /// Returns Git's own error, if one of the processes has died.
    pub(super) fn failure(&self) -> Option<String> {
        [&self.contents, &self.attributes].iter().find_map(|it| locked(it).as_ref()?.failure())
    }

    /// Returns the hash of the commit that a revision names, if there is one. Fails if Git cannot be run.
    pub(super) fn commit(&self, name: &str) -> io::Result<Option<String>> {
        match self.read(&format!("{name}^{{commit}}")) {
            Ok(commit) => Ok(Some(commit.hash)),
            Err(error) if locked(&self.contents).is_none() => Err(error),
            // Git also exits immediately if it refuses the repository.
            Err(_) => Ok(None),
        }
    }

    /// Returns the object with this name. Fails if there is none, or if it has more than [`LARGEST`] bytes.
    pub(super) fn read(&self, name: &str) -> io::Result<Object> {
        if self.excessive_size(name).is_some() {
            return Err(too_large());
        }

        let mut slot = locked(&self.contents);
        let git = self.started(&mut slot, &["cat-file", "--batch"])?;
        // A line break would end the request early.
        if name.contains('\n') {
            return Err(ErrorKind::NotFound.into());
        }
        match git.ask(&format!("{name}\n"), read_object)? {
            ObjectResponse::Found(object) => Ok(object),
            ObjectResponse::Missing => Err(ErrorKind::NotFound.into()),
            ObjectResponse::TooLarge { hash, size } => {
                locked(&self.oversized).insert(hash, size);
                Err(too_large())
            }
        }
    }

    /// Returns the size in bytes of an object that [`Self::read`] has refused for it.
    pub(super) fn excessive_size(&self, hash: &str) -> Option<u64> {
        locked(&self.oversized).get(hash).copied()
    }

    /// Whether Git stores LF for CRLF in a file with this conversion.
    pub(super) fn normalizes(&self, conversion: CheckoutConversion) -> bool {
        let by_default =
            || *self.converts_line_ends.get_or_init(|| git::converts_line_ends(&self.root));
        conversion.normalizes.unwrap_or_else(by_default)
    }

    /// Whether a file with attributes for this path is not a regular file, such as a named pipe.
    fn has_irregular_attribute_file(&self, path: &str) -> bool {
        let in_tree =
            Path::new(path).ancestors().skip(1).map(|folder| folder.join(".gitattributes"));
        let mut files = in_tree.chain([".git/info/attributes".into()]);
        files.any(|file| self.root.join(file).metadata().is_ok_and(|it| !it.is_file()))
    }

    /// Returns how its Git attributes make a checkout change the file at `path`, which is relative to the root, such as
    /// by a filter like `git-crypt` or by other line endings. Fails if Git cannot be run, or dies.
    pub(super) fn conversion(&self, path: &str) -> io::Result<CheckoutConversion> {
        if let Some(known) = locked(&self.conversions).get(path) {
            return Ok(*known);
        }
        // Git would wait forever if a `.gitattributes` on the way to the file is a named pipe.
        if self.has_irregular_attribute_file(path) {
            return Ok(CheckoutConversion { is_unknown: true, ..CheckoutConversion::default() });
        }

        let mut slot = locked(&self.attributes);
        let args = [&["check-attr", "--stdin", "-z"][..], &ATTRIBUTES].concat();
        let git = self.started(&mut slot, &args)?;
        let conversion = git.ask(&format!("{path}\0"), read_conversion)?;
        locked(&self.conversions).insert(path.to_owned(), conversion);
        Ok(conversion)
    }
}

/// Locks a mutex, also after another thread has panicked.
pub(super) fn locked<T>(mutex: &Mutex<T>) -> MutexGuard<'_, T> {
    mutex.lock().unwrap_or_else(PoisonError::into_inner)
}

/// Whether Git stores `content` under this hexadecimal hash, which has 40 digits for SHA-1, and is otherwise SHA-256.
pub(super) fn has_hash(content: &[u8], hash: &str) -> bool {
    let header = format!("blob {}\0", content.len());
    // SHA-1 comes from the `sha1` crate, because that of `ring` does not use the processor's instructions for it.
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
