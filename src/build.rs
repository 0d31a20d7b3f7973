//! Tells the executable where to find the commit that it is built from.
//!
//! Cargo recompiles the whole package whenever a build script runs again, so this script does not watch `HEAD`. It only
//! passes on the path of Git's reflog. `main.rs` includes that file, so a new commit recompiles nothing else.

#![expect(clippy::disallowed_methods, reason = "a build script reads its environment")]

use std::path::{Path, PathBuf};
use std::process::Command;
use std::{env, fs, io};

// This dependency only enables features, as `Cargo.toml` explains.
use syn as _;

/// Sets `SWARM_PLAN_REFLOG` to the path of Git's reflog or of a substitute, from which `main.rs` takes the commit.
fn main() -> io::Result<()> {
    watch(Path::new("src/build.rs"));

    let reflog = if let Some(path) = git_file("logs/HEAD") {
        // The script must run again if the repository is deleted. These files disappear with it, but hardly ever
        // change.
        if let Some(marker) = ["commondir", "description", "config"].into_iter().find_map(git_file)
        {
            watch(&marker);
        }
        // `include_bytes!` in `main.rs` resolves a relative path from `src`.
        Path::new("..").join(path)
    } else {
        write_substitute()?
    };
    println!("cargo::rustc-env=SWARM_PLAN_REFLOG={}", reflog.display());
    Ok(())
}

/// Writes a reflog for a checkout that has none, and returns its path. It is empty if the commit is unknown.
fn write_substitute() -> io::Result<PathBuf> {
    for path in ["HEAD", "refs", "reftable"].into_iter().filter_map(git_file) {
        watch(&path);
    }

    let entry = rev_parse(&["--verify", "HEAD"]).map(|commit| format!("{commit} {commit}\n"));
    let path = PathBuf::from(env::var_os("OUT_DIR").unwrap_or_default()).join("reflog");
    fs::write(&path, entry.unwrap_or_default())?;
    Ok(path)
}

fn watch(path: &Path) {
    println!("cargo::rerun-if-changed={}", path.display());
}

/// Returns the path of a file in the Git directory, if it exists.
fn git_file(name: &str) -> Option<PathBuf> {
    rev_parse(&["--git-path", name]).map(PathBuf::from).filter(|it| it.exists())
}

/// Runs `git rev-parse`. `--git-dir` keeps a vendored copy from taking the commit of the repository around it.
fn rev_parse(arguments: &[&str]) -> Option<String> {
    let output =
        Command::new("git").args(["--git-dir=.git", "rev-parse"]).args(arguments).output().ok()?;
    let text = String::from_utf8(output.stdout).ok()?;
    output.status.success().then(|| text.trim_end().to_owned())
}
