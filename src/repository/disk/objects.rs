//! Reads objects and attributes through two Git processes, which all trees of a repository can share.

use std::io::{self, BufRead, BufReader, ErrorKind, Read, Write};
use std::path::{Path, PathBuf};
use std::process::{Child, ChildStdin, ChildStdout, Stdio};
use std::sync::{Mutex, MutexGuard, OnceLock, PoisonError};

use ring::digest::{Context, SHA256};
use rustc_hash::FxHashMap;
use sha1::{Digest, Sha1};

use crate::repository::disk::{LARGEST, git, git_process, too_large};

/// The attributes that decide a [`CheckoutConversion`].
const ATTRIBUTES: [&str; 5] = ["text", "filter", "eol", "ident", "working-tree-encoding"];

/// The database of a repository. Each process starts on first use.
#[derive(Default)]
pub(super) struct GitObjects {
    root: PathBuf,
    /// `git cat-file --batch`.
    contents: Mutex<Option<Process>>,
    /// `git check-attr --stdin`.
    attributes: Mutex<Option<Process>>,
    /// The sizes in bytes of the objects that were too large to read, by their hashes.
    oversized: Mutex<FxHashMap<String, u64>>,
    converts_line_ends: OnceLock<bool>,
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

/// A Git process that answers requests on its standard input.
struct Process {
    child: Child,
    requests: ChildStdin,
    responses: BufReader<ChildStdout>,
}

/// Reads one response of `git check-attr -z`, and returns the value with its closing NUL.
fn read_attribute_value(responses: &mut impl BufRead) -> io::Result<Vec<u8>> {
    // The path and the name of the attribute come first.
    responses.skip_until(0)?;
    responses.skip_until(0)?;

    let mut value = Vec::new();
    responses.read_until(0, &mut value)?;
    Ok(value)
}

impl GitObjects {
    pub(super) fn new(root: &Path) -> Self {
        Self { root: root.to_owned(), ..Self::default() }
    }

    /// Returns the process in a `slot`, and starts it the first time.
    fn started<'a>(
        &self,
        slot: &'a mut Option<Process>,
        args: &[&str],
    ) -> io::Result<&'a mut Process> {
        if let Some(process) = slot {
            return Ok(process);
        }

        let mut command = git::command(&self.root);
        command.args(args).stdin(Stdio::piped()).stdout(Stdio::piped());
        let mut child = git_process::spawn(&mut command)?;

        let requests = child.stdin.take().ok_or(ErrorKind::BrokenPipe)?;
        let responses = BufReader::new(child.stdout.take().ok_or(ErrorKind::BrokenPipe)?);
        Ok(slot.insert(Process { child, requests, responses }))
    }

    /// Ends the processes. Killing them is safe, because they only read.
    pub(super) fn stop(&mut self) {
        for slot in [&self.contents, &self.attributes] {
            if let Some(mut process) = locked(slot).take() {
                let _ = process.child.kill().and_then(|()| process.child.wait());
            }
        }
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
        git.requests.write_all(format!("{name}\n").as_bytes())?;

        // The response is `<hash> <type> <size>`, or the request followed by `missing`.
        let mut line = String::new();
        git.responses.read_line(&mut line)?;
        let words: Vec<&str> = line.trim_end().split(' ').collect();
        let [hash, kind, size] = words[..] else { return Err(ErrorKind::NotFound.into()) };
        let size: u64 = size.parse().map_err(|_| ErrorKind::NotFound)?;

        // A line break follows the content.
        if size > LARGEST {
            // Skip the content, so that the next response can be read.
            io::copy(&mut git.responses.by_ref().take(size + 1), &mut io::sink())?;
            locked(&self.oversized).insert(hash.to_owned(), size);
            return Err(too_large());
        }
        let mut content = vec![0; size as usize + 1];
        git.responses.read_exact(&mut content)?;
        content.pop();
        Ok(Object { hash: hash.to_owned(), is_blob: kind == "blob", content })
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

    /// Asks for the attributes of a path from the root. Fails if Git cannot be run.
    pub(super) fn conversion(&self, path: &str) -> io::Result<CheckoutConversion> {
        // Git would wait forever for a named pipe.
        if self.has_irregular_attribute_file(path) {
            return Ok(CheckoutConversion { is_unknown: true, ..CheckoutConversion::default() });
        }

        let mut slot = locked(&self.attributes);
        let args = [&["check-attr", "--stdin", "-z"][..], &ATTRIBUTES].concat();
        let git = self.started(&mut slot, &args)?;
        git.requests.write_all(format!("{path}\0").as_bytes())?;

        let mut conversion = CheckoutConversion::default();
        for attribute in ATTRIBUTES {
            let value = read_attribute_value(&mut git.responses)?;
            let is_set = !matches!(&value[..], b"" | b"unspecified\0" | b"unset\0" | b"lf\0");
            match attribute {
                "filter" => conversion.is_filtered = is_set,
                "text" => conversion.normalizes = (value != b"unspecified\0").then_some(is_set),
                // This implies `text`, unless that attribute says otherwise.
                "eol" if value == b"lf\0" => {
                    conversion.normalizes = conversion.normalizes.or(Some(true));
                }
                _ => conversion.is_converted |= is_set,
            }
        }
        Ok(conversion)
    }
}

/// Locks a mutex, also after another thread has panicked.
pub(super) fn locked<T>(mutex: &Mutex<T>) -> MutexGuard<'_, T> {
    mutex.lock().unwrap_or_else(PoisonError::into_inner)
}

/// Whether Git stores `content` under this hexadecimal hash.
pub(super) fn has_hash(content: &[u8], hash: &str) -> bool {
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
