//! Code actions that declare unset variables as `given` in the settings file.

use std::path::PathBuf;
use std::sync::Arc;

use swarm_plan_core::source::{SourceId, Span};
use swarm_plan_lint::analysis::settings::declare_given;
use swarm_plan_lint::rules::framework::diagnostic::Edit;
use swarm_plan_lint::rules::framework::finding::Finding;

use crate::lsp::actions::ExtraEffect;
use crate::lsp::actions::fixes::between;
use crate::lsp::actions::unset::VariableNames;
use crate::lsp::actions::{ActionContext, EditorAction};
use crate::lsp::project::ProjectCache;

/// Edits to a file outside the stack, such as the settings file.
pub(in crate::lsp) struct ExternalEdit {
    pub path: PathBuf,
    /// The current contents, or `None` if the file does not exist.
    pub text: Option<Arc<String>>,
    pub edits: Vec<Edit>,
}

/// Returns the actions for an unset variable in the requested range: one that declares all unset
/// variables, if there are several, and one that declares only this variable.
pub(super) fn of(context: &ActionContext, projects: &ProjectCache) -> Vec<EditorAction> {
    let findings = context.snapshot.findings();
    let names = VariableNames::of(&context.snapshot.analysis.stack);
    let is_about = |finding: &&Finding| {
        names.name(finding).is_some()
            && (context.touches(finding.span)
                || finding.related.iter().any(|it| context.touches(it.span)))
    };
    let Some(here) = findings.iter().find(is_about) else { return Vec::new() };
    let all = names.all(findings);
    let one = names.all([here]);

    let mut found = Vec::new();
    if all.len() > 1 {
        let title = format!("Declare all {} variables as set at deploy time", all.len());
        found.extend(declare(context, projects, here, &all, title));
    }
    let title = format!("Declare `{}` as set at deploy time", one.join(", "));
    found.extend(declare(context, projects, here, &one, title));
    found
}

/// Returns a quick fix for `finding` that adds `names` to `given` in the settings file, which lists the variables that
/// are set at deploy time. If the stack has no settings file, the edit goes to the default path.
fn declare(
    context: &ActionContext,
    projects: &ProjectCache,
    finding: &Finding,
    names: &[String],
    title: String,
) -> Option<EditorAction> {
    let file = context.snapshot.path(context.source);
    let settings = context.snapshot.job.settings.clone();
    let path = settings.unwrap_or_else(|| projects.default_settings_path(&file, context.files));
    let text = context.files.text(&path);
    let old = text.as_ref().map_or("", |it| it.as_str());
    let new = declare_given(old, names)?;
    let edits = between(Span::new(SourceId::default(), 0, old.len()), old, &new);
    Some(EditorAction {
        title,
        kind: "quickfix",
        resolves: Some((finding.rule, finding.span.range())),
        is_preferred: false,
        edits: Vec::new(),
        extra: ExtraEffect::EditsFile(ExternalEdit { path, text, edits }),
    })
}
