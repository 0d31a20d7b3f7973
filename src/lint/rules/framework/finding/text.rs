//! Adds a help, notes, related locations and a fix to a finding.

use std::borrow::Cow;
use std::fmt::Display;

use swarm_plan_core::sentence::Sentence;
use swarm_plan_core::source::Span;

use crate::masking::mask::Mask;
use crate::rules::framework::diagnostic::{Fix, Label, docker_note};
use crate::rules::framework::finding::{Finding, FindingCause, Help, InventoryNote};

/// A note of a finding.
#[derive(Clone, Debug)]
pub struct Note<'a> {
    pub text: Cow<'a, str>,
    pub role: NoteRole,
}

/// What a note is for, which decides where reports show it.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum NoteRole {
    /// An explanation that compact reports omit.
    Background,
    /// A fact that nobody acts on, which reports for people show only with `-v`.
    Detail,
    /// A fact that every report needs, such as an assumption.
    Essential,
    /// The essential note that Docker will only reject the deploy if the previous version is deployed.
    RejectedIfDeployed,
    /// The text of an [`InventoryNote`], which a report for people prints once.
    Inventory,
    /// A caveat of the help, which every report needs too.
    Caveat,
    /// A quotation of the error that Docker will print.
    DockerError,
    /// The ignore comment that accepts the finding.
    IgnoreComment,
}

impl NoteRole {
    /// Whether every report shows such a note.
    pub(crate) fn is_essential(self) -> bool {
        matches!(self, Self::Essential | Self::RejectedIfDeployed | Self::Caveat)
    }
}

/// The help and the notes of a finding.
#[derive(Clone, Debug, Default)]
pub(super) struct FindingTexts {
    /// How to resolve it. Its text and the notes with its caveats are made from this when they are needed.
    help: Help,
    /// The help that replaces it if the service is not deployed yet.
    first_deploy_help: Option<Box<Help>>,
    /// The notes that don't come from the help.
    own_notes: Vec<(NoteRole, String)>,
    /// How many of `own_notes` come before the caveats of the help.
    notes_before_caveats: usize,
    inventory_note: Option<Box<InventoryNote>>,
}

impl<S> Finding<S> {
    /// Returns a one-line description of the problem, without a final period.
    pub fn message(&self) -> &Sentence {
        Sentence::of(&self.message)
    }

    /// Sets the advice on how to resolve the finding. It replaces an earlier help and the caveats of that.
    #[doc(hidden)]
    pub fn help(&mut self, help: impl Into<Help>) -> &mut Self {
        self.texts.first_deploy_help = None;
        self.set_help(help.into());
        self
    }

    /// Sets the advice that replaces the help if the service is not deployed yet, and so has no tasks and no data.
    pub(crate) fn help_before_first_deploy(&mut self, help: impl Into<Help>) -> &mut Self {
        self.texts.first_deploy_help = Some(Box::new(help.into()));
        self
    }

    /// Adds to its help, and to the one for a service that is not deployed yet.
    pub(crate) fn extend_help(&mut self, extend: impl Fn(Help) -> Help) {
        self.texts.first_deploy_help =
            self.texts.first_deploy_help.take().map(|it| Box::new(extend(*it)));
        let help = extend(std::mem::take(&mut self.texts.help));
        self.set_help(help);
    }

    /// Adds a step to the help that only a service which is already deployed needs.
    pub(crate) fn add_step_if_deployed(&mut self, step: &str) {
        let help = std::mem::take(&mut self.texts.help);
        self.set_help(help.then_if_deployed(step));
    }

    /// Leaves out the advice that protects the tasks, the data and the clients of a deployed service.
    #[doc(hidden)]
    pub fn assume_first_deploy(&mut self) {
        let stated = self.texts.first_deploy_help.take().map(|it| *it);
        if let Some(help) = stated.or_else(|| self.texts.help.before_first_deploy()) {
            self.set_help(help);
        }
    }

    /// Returns its help, which is empty if it has none.
    #[doc(hidden)]
    pub fn typed_help(&self) -> &Help {
        &self.texts.help
    }

    /// Whether it says how to resolve the problem.
    #[doc(hidden)]
    pub fn has_help(&self) -> bool {
        !self.texts.help.is_empty()
    }

    /// Returns advice on how to resolve it, with one alternative or one numbered step on each line.
    pub fn help_text(&self) -> Option<String> {
        self.has_help().then(|| self.texts.help.to_string())
    }

    /// Returns the help for a format that also prints the notes, which have the steps that all alternatives need.
    #[doc(hidden)]
    pub fn help_beside_notes(&self) -> Option<String> {
        self.has_help().then(|| self.texts.help.lines_of_options().join("\n"))
    }

    /// Returns additional information, such as Docker's own error message.
    pub fn note_texts(&self) -> Vec<String> {
        self.notes().map(|it| it.text.into_owned()).collect()
    }

    /// Removes its help and its notes.
    pub(crate) fn clear_help_and_notes(&mut self) {
        self.texts.own_notes = Vec::new();
        self.texts.inventory_note = None;
        self.help(Help::default());
    }

    /// Returns its help, and the one for a service that is not deployed yet.
    pub(crate) fn helps_mut(&mut self) -> impl Iterator<Item = &mut Help> {
        self.texts.first_deploy_help.as_deref_mut().into_iter().chain([&mut self.texts.help])
    }

    fn set_help(&mut self, help: Help) {
        self.texts.help = help;
        self.put_caveats_last();
    }

    /// Adds a related location.
    #[doc(hidden)]
    pub fn related(&mut self, span: Span, text: impl Into<String>) -> &mut Self {
        self.related.push(Label::new(span, text));
        self
    }

    /// Attaches a fix. Does nothing if `fix` is `None`.
    #[doc(hidden)]
    pub fn fix(&mut self, fix: impl Into<Option<Fix>>) -> &mut Self {
        if let Some(fix) = fix.into() {
            self.fix = Some(Fix { services: self.service.iter().cloned().collect(), ..fix });
        }
        self
    }

    /// Adds an explanation that compact reports omit.
    #[doc(hidden)]
    pub fn note(&mut self, text: impl Into<String>) -> &mut Self {
        self.add_note(NoteRole::Background, text.into());
        self
    }

    /// Adds a note that compact reports keep, such as an assumption.
    pub(crate) fn essential_note(&mut self, text: String) {
        self.add_note(NoteRole::Essential, text);
    }

    /// Adds a note that quotes Docker's error. Reports for people show it with `-v`.
    pub(crate) fn quote_docker(&mut self, error: impl Display) {
        self.add_note(NoteRole::DockerError, docker_note(error));
    }

    /// Adds a note with any role.
    pub(crate) fn add_note(&mut self, role: NoteRole, text: String) {
        self.texts.own_notes.push((role, text));
    }

    /// Sets the note about the inventories that it rests on.
    pub(crate) fn set_inventory_note(&mut self, note: Option<InventoryNote>) {
        self.texts.inventory_note = note.map(Box::new);
    }

    /// Returns the note about the inventories that it rests on.
    #[doc(hidden)]
    pub fn inventory_note(&self) -> Option<&InventoryNote> {
        self.texts.inventory_note.as_deref()
    }

    /// Returns the notes with their roles, including the caveats and the general steps of the help.
    #[doc(hidden)]
    pub fn notes(&self) -> impl Iterator<Item = Note<'_>> {
        let caveats = self.texts.help.caveats().into_iter().map(Cow::Borrowed);
        let general_steps = self.texts.help.general_steps().map(|it| Cow::Owned(step_as_note(it)));
        let of_help =
            caveats.chain(general_steps).map(|text| Note { text, role: NoteRole::Caveat });

        let own =
            self.texts.own_notes.iter().map(|(role, text)| Note { text: text.into(), role: *role });
        let before = self.texts.notes_before_caveats;
        let inventory = self.inventory_note().into_iter();
        let inventory =
            inventory.map(|it| Note { text: it.to_string().into(), role: NoteRole::Inventory });
        own.clone().take(before).chain(of_help).chain(own.skip(before)).chain(inventory)
    }

    /// Returns the notes that every report shows.
    #[doc(hidden)]
    pub fn essential_notes(&self) -> impl Iterator<Item = Cow<'_, str>> {
        self.notes().filter(|it| it.role.is_essential()).map(|it| it.text)
    }

    /// Removes the notes with this `role` that don't come from the help.
    pub(in crate::rules::framework) fn remove_notes(&mut self, role: NoteRole) {
        let earlier = self.texts.own_notes.iter().take(self.texts.notes_before_caveats);
        self.texts.notes_before_caveats -= earlier.filter(|it| it.0 == role).count();
        self.texts.own_notes.retain(|it| it.0 != role);
    }

    /// Moves the caveats after the other notes, so that reports print them next to the help.
    pub(in crate::rules::framework) fn put_caveats_last(&mut self) {
        self.texts.notes_before_caveats = self.texts.own_notes.len();
    }
}

impl Finding {
    /// Returns each of its texts that a report can print, so that its secrets can be masked.
    #[doc(hidden)]
    pub fn printed_texts_mut(&mut self) -> impl Iterator<Item = &mut String> {
        let helps =
            self.texts.first_deploy_help.as_deref_mut().into_iter().chain([&mut self.texts.help]);
        let notes = self.texts.own_notes.iter_mut().map(|(_, text)| text);
        let labels = self.related.iter_mut().map(|it| &mut it.text);
        [&mut self.message]
            .into_iter()
            .chain(notes)
            .chain(self.texts.inventory_note.iter_mut().flat_map(|it| it.texts_mut()))
            .chain(labels)
            .chain(helps.flat_map(Help::texts_mut))
            .chain(&mut self.stage.effects)
            .chain(&mut self.stage.outages)
    }

    /// Masks its texts, and drops a fix that has a secret, because a masked edit would destroy the value.
    #[doc(hidden)]
    pub fn mask(&mut self, mask: &Mask) {
        self.service = self.service.as_ref().map(|it| mask.message(it));
        let parts = self.stage.parts.iter().map(|it| it.span);
        let related = self.related.iter().map(|it| it.span);
        let places: Vec<_> = related.chain(parts).chain([self.span]).collect();
        self.mask_texts(|it| mask.message_at(it, &places));

        self.fix.take_if(|fix| {
            let edits = fix.edits.iter().map(|it| it.replacement.clone());
            edits.chain([fix.title().to_string()]).any(|it| mask.message_at(&it, &places) != it)
        });
    }

    /// Passes texts such as the message, the help and the notes through `mask`, which hides secrets. That includes the
    /// texts of the findings that this one stands for, but not the service or the fix.
    ///
    /// A suggested ignore comment or command would not work with a masked part, so it is left out.
    #[doc(hidden)]
    pub fn mask_texts(&mut self, mask: impl Fn(&str) -> String + Copy) {
        // The suggested ignore comment lists these keys with spaces between them, so a secret can span several.
        let all_keys = self.acceptance.keys().join(" ");
        if self.acceptance.keys().iter().chain([&all_keys]).any(|it| mask(it) != *it) {
            self.withhold_ignore_comment();
        }
        for help in self.helps_mut() {
            help.drop_commands(|it| mask(it) != it);
        }
        for text in self.printed_texts_mut() {
            *text = mask(text);
        }
        // A finding about a change with an unknown effect can also have the paths of changed files in its cause.
        if let Some(FindingCause::ChangeGap(doubt)) = self.cause() {
            self.set_cause(FindingCause::ChangeGap(doubt.map_paths(mask)));
        }
        for finding in self.stage.covered.iter_mut().chain(&mut self.stage.parts) {
            finding.mask_texts(mask);
        }
    }
}

/// Returns the note for a `step` that is needed whichever option of a help is chosen.
pub fn step_as_note(step: &str) -> String {
    let mut characters = step.chars();
    let initial = characters.next().into_iter().flat_map(char::to_uppercase);
    initial.chain(characters).chain(['.']).collect()
}
