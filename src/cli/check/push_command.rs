//! Reads from the command line of `git push` which references it sends.
//!
//! Git lists them on the hook's standard input, but a wrapper such as Husky or pre-commit keeps that for itself.

use std::path::Path;

use swarm_plan_project::repository::disk::ask_git;
use swarm_plan_project::repository::disk::history::commit_of;

/// The options whose value is the next word.
const OPTIONS_WITH_VALUE: [&str; 6] =
    ["-o", "--push-option", "--repo", "--receive-pack", "--exec", "--recurse-submodules"];

/// The arguments of `git push`.
pub(super) struct PushCommand {
    options: Vec<String>,
    /// The remote, followed by the refspecs.
    operands: Vec<String>,
}

/// A reference that a push sends.
pub(super) struct PushedReference {
    /// The local revision.
    pub source: String,
    /// The revision that stands for what the remote has so far.
    pub tracking: String,
}

impl PushCommand {
    /// Parses a command line of Git. Returns `None` if it is another command than `push`.
    pub(super) fn parse(words: &[String]) -> Option<Self> {
        let mut words = words.iter().skip(1);
        loop {
            match words.next()?.as_str() {
                "push" => break,
                "-c" | "-C" | "--git-dir" | "--work-tree" => _ = words.next(),
                word if word.starts_with('-') => {}
                _ => return None,
            }
        }

        let mut command = Self { options: Vec::new(), operands: Vec::new() };
        while let Some(word) = words.next() {
            if OPTIONS_WITH_VALUE.contains(&word.as_str()) {
                words.next();
            } else if word.starts_with('-') {
                command.options.push(word.clone());
            } else {
                command.operands.push(word.clone());
            }
        }
        Some(command)
    }

    /// Returns the references that the command names, or else those that the configuration of Git does.
    pub(super) fn references(&self, root: &Path) -> Vec<PushedReference> {
        if self.has(&["-d", "--delete"]) {
            return Vec::new();
        }

        let mut refspecs: Vec<_> = self.operands.iter().skip(1).map(String::as_str).collect();
        if self.has(&["--all", "--branches", "--mirror"]) {
            refspecs.push("refs/heads/*");
        }
        if self.has(&["--tags", "--mirror"]) {
            refspecs.push("refs/tags/*");
        }
        let configured = refspecs.is_empty().then(|| self.configured_refspecs(root));
        refspecs.extend(configured.iter().flat_map(|it| it.lines()));
        refspecs.into_iter().flat_map(|it| self.expand(it, root)).collect()
    }

    /// Returns the refspecs of a push that names none, one per line.
    fn configured_refspecs(&self, root: &Path) -> String {
        let of_remote = format!("remote.{}.push", self.remote());
        ask_git(root, &["config", "--get-all", &of_remote]).unwrap_or_else(|| {
            let mode = ask_git(root, &["config", "push.default"]);
            if mode.is_some_and(|it| it == "matching") { ":" } else { "HEAD" }.to_owned()
        })
    }

    fn remote(&self) -> &str {
        self.operands.first().map_or("origin", String::as_str)
    }

    fn has(&self, options: &[&str]) -> bool {
        self.options.iter().any(|it| options.contains(&it.as_str()))
    }

    /// Returns the references of a refspec, such as `staging`, `+topic:main` or `refs/heads/*`.
    fn expand(&self, refspec: &str, root: &Path) -> Vec<PushedReference> {
        let refspec = refspec.trim_start_matches('+');
        // This stands for the branches that the remote has too.
        if refspec == ":" {
            let mut branches = self.expand("refs/heads/*", root);
            branches.retain(|it| commit_of(root, &it.tracking).is_some());
            return branches;
        }

        let (source, destination) = refspec.split_once(':').unwrap_or((refspec, refspec));
        let Some((prefix, suffix)) = source.split_once('*') else {
            return vec![self.reference(source, destination)];
        };

        let names = ask_git(root, &["for-each-ref", "--format=%(refname)"]).unwrap_or_default();
        let matching = names.lines().filter_map(|name| {
            let stem = name.strip_circumfix(prefix, suffix)?;
            Some(self.reference(name, &destination.replace('*', stem)))
        });
        matching.collect()
    }

    fn reference(&self, source: &str, destination: &str) -> PushedReference {
        let remote = self.remote();
        let tracking = match destination {
            "HEAD" | "@" => "@{push}".to_owned(),
            _ => format!("refs/remotes/{remote}/{}", destination.trim_start_matches("refs/heads/")),
        };
        PushedReference { source: source.to_owned(), tracking }
    }
}
