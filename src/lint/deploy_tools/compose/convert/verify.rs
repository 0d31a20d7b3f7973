//! Judges the result before it is written: Docker must load it, and `check` must not find a new error.

use std::io;
use std::ops::Range;
use std::path::Path;

use swarm_plan_core::source::{Files, SourceId, Span, normalize_path};
use swarm_plan_core::stack::environment::Environment;
use swarm_plan_core::stack::{self, Input, config_verdict};
use swarm_plan_core::yaml::{self, Document, Node};

use crate::deploy_tools::compose::convert::converter::{ComposeConverter, ConversionTopic};
use crate::deploy_tools::compose::convert::{ConversionNoteKind, InvalidProject, NewFile};
use crate::deploy_tools::tree;

const ONE_NODE: ConversionTopic = (
    "Traefik's Docker provider sees only the containers on its own node",
    "before you add a node, move the labels to `deploy.labels`, and use the Swarm provider",
);

/// A stack file that is not written yet.
pub struct DraftStackFile<'a> {
    pub text: &'a str,
    /// The name of the stack.
    pub name: &'a str,
    /// The absolute path of its directory.
    pub directory: &'a Path,
    pub environment: &'a Environment,
    /// It also has the other files of the conversion.
    pub disk: &'a dyn Files,
}

/// What `check` says about a [`DraftStackFile`].
pub struct DraftFinding {
    pub kind: DraftFindingKind,
    pub is_error: bool,
    pub rule: &'static str,
    /// The summary of the rule. The message of a finding could have the value of a variable.
    pub summary: &'static str,
    pub help: Option<String>,
    /// The byte range in the draft, or `None` in another file.
    pub range: Option<Range<usize>>,
    pub service: Option<String>,
}

/// What a [`DraftFinding`] means for a conversion.
#[derive(Clone, Copy, PartialEq, Eq)]
pub enum DraftFindingKind {
    /// Swarm restarts a command that Compose runs once.
    RepeatedJob,
    /// The project works under Compose, and may not in a swarm.
    Difference,
    /// Traefik finds the routes of a service only if both run on the same node.
    ContainerRoutes,
    /// It is just as true under Compose.
    Unrelated,
}

/// A finding, with the keys that lead to it and its place in the Compose files.
pub(super) struct Located {
    finding: DraftFinding,
    path: Vec<String>,
    span: Span,
}

/// The disk, with the files that are about to be written.
struct Planned<'a> {
    disk: &'a dyn Files,
    files: &'a [NewFile],
}

impl Planned<'_> {
    fn text(&self, path: &Path) -> Option<&str> {
        self.files.iter().find(|it| it.path == normalize_path(path)).map(|it| it.text.as_str())
    }
}

impl Files for Planned<'_> {
    fn read(&self, path: &Path) -> io::Result<Vec<u8>> {
        self.text(path).map_or_else(|| self.disk.read(path), |it| Ok(it.into()))
    }

    fn size(&self, path: &Path) -> io::Result<u64> {
        self.text(path).map_or_else(|| self.disk.size(path), |it| Ok(it.len() as u64))
    }

    fn is_tracked(&self, path: &Path) -> bool {
        self.text(path).is_none() && self.disk.is_tracked(path)
    }
}

impl ComposeConverter<'_, '_> {
    /// Fails if `docker stack config` would reject the translated tree `root`. What only a deploy rejects, such as an
    /// invalid image name, passes.
    ///
    /// Nothing is on disk yet, so the `first` Compose file stands in for the stack file, and `Planned` supplies the
    /// other new files, such as copies of env files.
    pub(super) fn verify(&mut self, first: SourceId, root: &Node) -> Result<(), InvalidProject> {
        let working_dir = self.base().to_owned();
        let input = Input {
            files: &[first],
            working_dir: &working_dir,
            environment: &Environment::from(self.request.variables.clone()),
            interpolate: true,
            disk: &Planned { disk: self.request.disk, files: &self.files },
        };

        let document = Document { root: root.clone(), ..Document::default() };
        let stack = stack::load_documents(self.sources, &input, vec![(first, document)], None);
        config_verdict(&stack.problems).map_or(Ok(()), |verdict| {
            let message = format!("Docker would reject the result: {}", verdict.text);
            Err(InvalidProject { span: verdict.at, message })
        })
    }

    /// Returns the findings of `check` for a text that has the value `root`.
    pub(super) fn check(&self, text: &str, root: &Node) -> Vec<Located> {
        let findings = (self.request.check)(&DraftStackFile {
            text,
            name: &self.name,
            directory: self.base(),
            environment: &Environment::from(self.request.variables.clone()),
            disk: &Planned { disk: self.request.disk, files: &self.files },
        });

        let written = yaml::parse(SourceId::default(), text).root;
        findings.into_iter().map(|it| locate(it, &written, root)).collect()
    }

    /// Records the findings that another translation avoids. Returns whether there is a new one.
    pub(super) fn learn(&mut self, findings: &[Located]) -> bool {
        let known = self.jobs.len() + self.kept_mounts.len();
        for Located { finding, span, .. } in findings {
            if finding.kind == DraftFindingKind::RepeatedJob {
                self.jobs.extend(finding.service.clone());
            } else if finding.is_error && self.replaced_mounts.contains(span) {
                self.kept_mounts.insert(*span, finding.rule);
            }
        }
        self.jobs.len() + self.kept_mounts.len() > known
    }

    /// Turns the findings of `check` about the new stack file into notes for the user, if they show a difference
    /// between Compose and a swarm.
    pub(super) fn report(&mut self, findings: Vec<Located>) {
        for Located { finding, path, span } in findings {
            let path: Vec<&str> = path.iter().map(String::as_str).collect();
            // In `services.web.ports`, the first two keys name the object, and the third is the key of the note.
            let object = &path[..path.len().min(2)];
            if finding.kind == DraftFindingKind::Difference {
                self.enter(object);
                let message = format!("`check` reports `{}`: {}", finding.rule, finding.summary);
                let help = finding.help.as_deref().unwrap_or("run `swarm-plan check` for details");
                let key = path.get(2).copied().unwrap_or_default();
                self.note(ConversionNoteKind::Decision, key, span, "", (&message, help));
            } else if finding.kind == DraftFindingKind::ContainerRoutes {
                self.enter(object);
                self.remark("labels", span, ONE_NODE);
            }
        }
    }
}

/// Traces a `finding` in the new stack file back to the user's Compose files.
///
/// `written` is the parsed stack file, and `root` the same tree with the spans of the Compose files. If the exact place
/// can't be found, the name of the service stands in, or else the start of `root`.
fn locate(finding: DraftFinding, written: &Node, root: &Node) -> Located {
    let mut path: Vec<String> =
        finding.service.iter().flat_map(|it| ["services".to_owned(), it.clone()]).collect();
    let service = finding.service.as_ref().and_then(|name| {
        let original = root.get("services")?.as_map()?.entry(name)?;
        Some((written.get("services")?.get(name)?, original))
    });

    if let Some(at) = finding.range.as_ref().map(|it| it.start) {
        // Services can share the text of an anchor, so the search starts at the right one.
        if let Some((written, original)) = service
            && let Some(span) = original_span(written, &original.node, at, &mut path)
        {
            return Located { finding, path, span };
        }

        let mut anywhere = Vec::new();
        if let Some(span) = original_span(written, root, at, &mut anywhere) {
            return Located { finding, path: anywhere, span };
        }
    }

    let span = service.map_or(root.span().part(0, 0), |(_, original)| original.key.span);
    Located { finding, path, span }
}

/// Maps the byte offset `at` in the new stack file to the span of the same key or value in the user's Compose files,
/// and adds the keys that lead there to `path`.
///
/// `written` is a node of the stack file, and `original` is the same node with the spans of the Compose files. Both are
/// walked in step, and the innermost match wins.
fn original_span(
    written: &Node,
    original: &Node,
    at: usize,
    path: &mut Vec<String>,
) -> Option<Span> {
    for entry in tree::entries(written) {
        let Some(same) = original.as_map().and_then(|it| it.entry(&entry.key.text)) else {
            continue;
        };
        path.push(entry.key.text.clone());
        let key = entry.key.span.range().contains(&at).then_some(same.key.span);
        if let Some(span) = key.or_else(|| original_span(&entry.node, &same.node, at, path)) {
            return Some(span);
        }
        path.pop();
    }

    let items = written.as_list().unwrap_or_default().iter();
    let mut items = items.zip(original.as_list().unwrap_or_default());
    let item = items.find_map(|(written, original)| original_span(written, original, at, path));
    item.or_else(|| written.span().range().contains(&at).then(|| original.span()))
}
