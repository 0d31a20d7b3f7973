//! Converts between a finding and the released [`Diagnostic`], which has its help and its notes only as text.

use crate::rules::framework::diagnostic::Diagnostic;
use crate::rules::framework::finding::{Finding, Help, NoteRole};

impl Finding {
    /// Returns its texts, its locations and its fix. The caveats of the help are among the notes.
    pub(crate) fn to_diagnostic(&self) -> Diagnostic {
        Diagnostic {
            secrets: None,
            rule: self.rule,
            severity: self.severity,
            message: self.message.clone(),
            span: self.span,
            service: self.service.clone(),
            related: self.related.clone(),
            help: self.help_text(),
            notes: self.notes().map(|it| it.text.into_owned()).collect(),
            fix: self.fix.clone(),
        }
    }

    /// Like [`Self::from`], for a `diagnostic` that has the text of this `help`.
    pub(crate) fn with_help(diagnostic: Diagnostic, help: Help) -> Self {
        Self { help, ..Self::from(diagnostic) }
    }

    /// Replaces its severity, its texts, its locations and its fix with those of a `diagnostic`.
    pub(crate) fn replace_diagnostic(&mut self, diagnostic: Diagnostic) {
        let Diagnostic {
            rule, severity, message, span, service, related, help, notes, fix, ..
        } = diagnostic;
        self.rule = rule;
        self.severity = severity;
        self.message = message;
        self.span = span;
        self.service = service;
        self.related = related;
        self.fix = fix;
        self.own_notes = notes.into_iter().map(|it| (NoteRole::Background, it)).collect();
        self.help(help.map(Help::preformatted).unwrap_or_default());
    }
}

impl From<Diagnostic> for Finding {
    fn from(diagnostic: Diagnostic) -> Self {
        let mut finding = Self::new(diagnostic.rule, diagnostic.severity, diagnostic.span, "");
        finding.replace_diagnostic(diagnostic);
        finding
    }
}
