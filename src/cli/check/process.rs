//! Reads the command lines of the programs that have started this one. No variable tells which hook of Git runs, or
//! which options pre-commit has.

use std::fs;
use std::path::Path;
use std::process::Command;

/// A running program.
pub(super) struct RunningProcess {
    pub words: Vec<String>,
    parent: u32,
}

impl RunningProcess {
    /// Returns the parent of this process, then its parent, and so on, as far as the system shows them.
    pub(super) fn ancestors() -> impl Iterator<Item = Self> {
        let mut next = Self::with_id(std::process::id()).map(|it| it.parent);
        std::iter::from_fn(move || {
            let process = Self::with_id(next.filter(|id| *id != 0)?)?;
            next = Some(process.parent);
            Some(process)
        })
    }

    pub(super) fn is_git(&self) -> bool {
        self.words.first().is_some_and(|it| Path::new(it).ends_with("git"))
    }

    fn with_id(id: u32) -> Option<Self> {
        if cfg!(target_os = "linux") {
            Self::from_proc(id)
        } else if cfg!(unix) {
            Self::from_ps(id)
        } else {
            None
        }
    }

    fn from_proc(id: u32) -> Option<Self> {
        let status = fs::read_to_string(format!("/proc/{id}/status")).ok()?;
        let parent = status.lines().find_map(|it| it.strip_prefix("PPid:"))?.trim().parse().ok()?;
        let line = fs::read_to_string(format!("/proc/{id}/cmdline")).unwrap_or_default();
        Some(Self { words: line.split_terminator('\0').map(str::to_owned).collect(), parent })
    }

    fn from_ps(id: u32) -> Option<Self> {
        let args = ["-ww", "-o", "ppid=", "-o", "args=", "-p", &id.to_string()];
        let output = Command::new("ps").args(args).output().ok()?;
        let line = String::from_utf8_lossy(&output.stdout);
        let mut words = line.split_whitespace();
        let parent = words.next()?.parse().ok()?;
        Some(Self { words: words.map(str::to_owned).collect(), parent })
    }
}
