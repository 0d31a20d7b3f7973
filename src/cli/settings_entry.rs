//! One `[[stacks]]` entry of a settings file, and the command that removes it.

use std::path::PathBuf;

use swarm_plan_core::source::Spanned;
use swarm_plan_lint::analysis::settings::{StackSetting, WILDCARD};
use swarm_plan_lint::deploy_tools::command::{SuggestedCommand, SwarmSelection};
use swarm_plan_project::deploy::relativize_path;
use swarm_plan_project::repository::discovery::SettingsFile;

/// An entry in settings that have no mistakes. Its paths are absolute.
#[derive(Clone, Copy)]
pub(super) struct SettingsEntry<'s> {
    pub settings: &'s SettingsFile,
    /// Its position in `stacks`.
    pub index: usize,
}

impl<'s> SettingsEntry<'s> {
    pub(super) fn all(settings: &'s SettingsFile) -> impl Iterator<Item = Self> {
        (0..settings.settings.stacks.len()).map(move |index| Self { settings, index })
    }

    pub(super) fn setting(self) -> &'s StackSetting {
        &self.settings.settings.stacks[self.index]
    }

    pub(super) fn name(self) -> &'s str {
        &self.setting().name.value
    }

    /// Whether it stands for one stack for each file that its `*` matches.
    pub(super) fn is_pattern(self) -> bool {
        self.name().contains(WILDCARD)
    }

    /// Returns the one-based line of its name.
    pub(super) fn line(self) -> usize {
        let span = self.setting().name.span();
        self.settings.sources.get(span.source).line_of(span.start()) + 1
    }

    pub(super) fn files(self) -> Vec<PathBuf> {
        self.absolute(&self.setting().files)
    }

    pub(super) fn env_files(self) -> Vec<PathBuf> {
        self.absolute(&self.setting().env_files)
    }

    fn absolute(self, paths: &[Spanned<String>]) -> Vec<PathBuf> {
        paths.iter().map(|it| self.settings.path(&it.value)).collect()
    }

    /// Returns the shortest `swarm-plan remove` that selects it.
    pub(super) fn remove_command(self) -> SuggestedCommand {
        let others = Self::all(self.settings).filter(|it| it.index != self.index);
        let namesakes: Vec<_> = others.filter(|it| it.name() == self.name()).collect();
        self.remove_command_among(&namesakes)
    }

    /// Returns the `swarm-plan remove` that tells it from these `namesakes`.
    pub(super) fn remove_command_among(self, namesakes: &[Self]) -> SuggestedCommand {
        let shown =
            |paths: Vec<PathBuf>| paths.into_iter().map(relativize_path).collect::<Vec<_>>();

        let mut command = SuggestedCommand::swarm_plan(SwarmSelection::DEFAULT, "remove");
        if !namesakes.is_empty() {
            command = command.stack_files(&shown(self.files()));
        }
        if namesakes.iter().any(|it| it.files() == self.files()) {
            command = command.env_files(&shown(self.env_files()));
        }
        command.argument(self.name())
    }
}
