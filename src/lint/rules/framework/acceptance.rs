//! Comments that accept one impact of a change, such as `# swarm-plan: ignore[image-major-jump: 16] reason`.
//!
//! After the colon are the losses of a finding: versions, addresses, services, volumes or nodes, separated by spaces.
//! They do not depend on a base, so the comment also holds against a swarm and in the editor.

use rustc_hash::FxHashMap;
use swarm_plan_core::source::{SourceId, Span};
use swarm_plan_core::value::namespace::Namespace;

use crate::rules::framework::finding::{Finding, NoteRole};
use crate::rules::framework::suppression::{Directive, Name, Silenced, SuppressionUsage};

impl Name {
    /// Returns the id of the rule, and the text after its colon.
    pub(crate) fn rule_and_losses(&self) -> (&str, &str) {
        match self.id.split_once(':') {
            Some((rule, losses)) if !losses.is_empty() => (rule.trim_end(), losses),
            _ => (&self.id, ""),
        }
    }
}

/// How an ignore comment can accept a finding about a change.
#[derive(Clone, Debug)]
pub enum Acceptance {
    /// With the words that tell it from a later finding on the same line, if it has any. A change from `postgres:16` to
    /// `postgres:17` has `17`, so `# swarm-plan: ignore[image-major-jump: 17]` accepts this upgrade, but not one to 18.
    Keys(Vec<String>),
    /// Those words are private, so a report offers no comment.
    Withheld,
}

impl Default for Acceptance {
    fn default() -> Self {
        Self::Keys(Vec::new())
    }
}

impl Acceptance {
    /// Returns the words that a comment has to name, as far as a report may show them.
    pub fn keys(&self) -> &[String] {
        match self {
            Self::Keys(keys) => keys,
            Self::Withheld => &[],
        }
    }
}

impl Finding {
    /// Adds the note with the comment that accepts it, if a change can have this effect on purpose.
    #[doc(hidden)]
    pub fn offer_ignore_comment(&mut self) {
        if let Some(name) = self.intentional_name() {
            self.add_note(NoteRole::IgnoreComment, advice(&name));
        }
    }

    /// Offers no comment, because a report must not show its keys. With a mask, the comment would accept nothing, and without
    /// keys, it would accept every later change too.
    pub(in crate::rules::framework) fn withhold_ignore_comment(&mut self) {
        self.acceptance = Acceptance::Withheld;
        self.remove_notes(NoteRole::IgnoreComment);
    }

    /// Returns its [`Self::name_in_comment`], if a change can have this effect on purpose.
    #[doc(hidden)]
    pub fn intentional_name(&self) -> Option<String> {
        let is_withheld = matches!(self.acceptance, Acceptance::Withheld);
        (self.can_be_planned() && !is_withheld).then(|| self.name_in_comment())
    }
}

impl<S> Finding<S> {
    /// Returns what goes between the brackets of the comment that accepts it.
    #[doc(hidden)]
    pub fn name_in_comment(&self) -> String {
        if self.acceptance.keys().is_empty() {
            self.rule.to_owned()
        } else {
            format!("{}: {}", self.rule, self.acceptance.keys().join(" "))
        }
    }
}

/// Returns the sentence that says how to accept a finding with this [`Finding::name_in_comment`].
pub fn advice(name: &str) -> String {
    format!("If this is intentional, add this comment above the line: `{}`", comment(name))
}

/// Returns the comment that accepts a finding with this [`Finding::name_in_comment`].
pub fn comment(name: &str) -> String {
    format!("# swarm-plan: ignore[{name}] REASON")
}

/// Returns a loss as one word that cannot end its comment. It lacks the prefix of the `stack`, because other stacks can
/// have the same file.
pub fn word(loss: &str, stack: &str) -> String {
    let own = Namespace(stack).strip(loss);
    own.replace(|it: char| it.is_whitespace() || it.is_control() || ",[]`".contains(it), "_")
}

/// Removes and returns the findings that ignore comments accept as intentional, and marks those comments as used.
///
/// A finding about a change has *acceptance keys*, such as the new version of an image. The comments that cover its
/// line must name every key, so that an old comment can't hide the next change. For example,
/// `ignore[image-major-jump: 17]` accepts the upgrade to 17, but not a later one to 18.
pub fn accept(
    directives: &mut [Directive],
    stack_name: &str,
    line_of: impl Fn(Span) -> usize,
    findings: &mut Vec<Finding>,
) -> Vec<Silenced> {
    let names_by_key = index_names_by_key(directives, stack_name);
    // Finds the name in a comment that accepts one key of a finding.
    let accepting_name = |finding: &Finding, key: &String| {
        let candidates = names_by_key.get(&(finding.span.source, finding.rule, key.clone()))?;
        let covers_line =
            |it: &NameIndex| directives[it.directive].lines.contains(&line_of(finding.span));
        candidates.iter().copied().find(covers_line)
    };

    let mut accepted = Vec::new();
    let mut used = Vec::new();
    findings.retain(|finding| {
        let names = finding.acceptance.keys().iter().map(|key| accepting_name(finding, key));
        // Keep the finding if any of its keys is not named, or if it has none.
        let Some(accepting) = names.collect::<Option<Vec<_>>>() else { return true };
        let Some(first) = accepting.first() else { return true };

        accepted.push(Silenced {
            finding: finding.clone(),
            reason: directives[first.directive].reason,
        });
        used.extend(accepting);
        false
    });

    // Otherwise, `unused-ignore` would report these comments.
    for NameIndex { directive, name } in used {
        directives[directive].names[name].standing = SuppressionUsage::Used;
    }
    accepted
}

/// The index of a directive, and that of one of its names.
#[derive(Clone, Copy)]
struct NameIndex {
    directive: usize,
    name: usize,
}

/// Indexes the ignore comments that accept a change by their file, their rule and each of their keys.
/// `# swarm-plan: ignore[image-major-jump: 17]` has the rule `image-major-jump` and the key `17`.
///
/// A comment can list several rules, so each `NameIndex` points to one name in one comment.
fn index_names_by_key<'a>(
    directives: &'a [Directive],
    stack: &str,
) -> FxHashMap<(SourceId, &'a str, String), Vec<NameIndex>> {
    let mut places: FxHashMap<_, Vec<NameIndex>> = FxHashMap::default();
    for (at, directive) in directives.iter().enumerate() {
        for (name_at, name) in directive.names.iter().enumerate() {
            let index = NameIndex { directive: at, name: name_at };
            let (rule, keys) = name.rule_and_losses();
            // Findings have their keys without the stack's prefix, so `shop_db` is also indexed as `db`.
            for key in keys.split_whitespace().flat_map(|it| [it.to_owned(), word(it, stack)]) {
                places.entry((directive.span.source, rule, key)).or_default().push(index);
            }
        }
    }
    places
}
