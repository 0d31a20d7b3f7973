//! The health check of a service as rules see it: from the stack file, the image, or both.

use std::sync::Arc;

use swarm_plan_core::shell::{CommandLine, ProgramInvocation, program_name};
use swarm_plan_core::source::{Named, ValueLocation};
use swarm_plan_core::stack::{Service, Stack};

use crate::behavior::calls::ServiceCall;
use crate::behavior::services::service_report_location;
use crate::rules::framework::rule::RuleContext;
use crate::rules::shared::variables::needs_variable;

/// The command of a health check.
pub(crate) struct HealthCommand<'a> {
    service: &'a Named<Service>,
    /// The words after `CMD` or `CMD-SHELL`, joined by spaces.
    pub line: String,
    parsed: Arc<CommandLine>,
}

impl<'a> HealthCommand<'a> {
    /// Returns the command that the Engine runs for a service, if one is known.
    pub(crate) fn for_service(service: &'a Named<Service>, stack: &Stack) -> Option<Self> {
        let check = stack.images.health_check(service)?;
        let (kind, words) = check.test.split_first()?;

        let mut items = if kind == "CMD" { Vec::new() } else { vec!["sh", "-c"] };
        items.extend(words.iter().map(String::as_str));
        Some(Self { service, line: words.join(" "), parsed: CommandLine::of(&items) })
    }

    /// Returns whether the check needs `sh`, as a string and `CMD-SHELL` do.
    pub(crate) fn needs_shell(&self) -> bool {
        self.parsed.script.is_some()
    }

    /// Returns whether the command comes from the image.
    pub(crate) fn is_inherited(&self) -> bool {
        self.service.healthcheck.as_ref().is_none_or(|it| it.test.is_empty())
    }

    /// Returns the word of `test` that contains `text`, or else the location of the image.
    pub(crate) fn place_of(&self, text: &str) -> ValueLocation {
        let mut words = self.service.healthcheck.iter().flat_map(|it| &it.test);
        words
            .find(|it| it.value.contains(text))
            .map_or_else(|| service_report_location(self.service), |it| it.place)
    }

    /// Like [`Self::place_of`], for a finding that holds whatever the unknown parts of that word are.
    pub(crate) fn known_place_of(&self, text: &str, context: &RuleContext) -> ValueLocation {
        context.known_part(self.place_of(text), text)
    }

    /// Returns the words of the command, without quotes and the operators of a shell.
    pub(crate) fn words(&self) -> impl Iterator<Item = &str> {
        self.parsed.words().map(|it| it.text.as_str())
    }

    /// Returns whether a shell expands the variable `name` without a default, and the check does not set it itself.
    pub(crate) fn needs_variable(&self, name: &str) -> bool {
        needs_variable(&self.parsed, &self.line, name)
    }

    /// Returns whether the check only asks if the server answers, which it also does to a wrong login in the variable `name`.
    pub(crate) fn passes_without(&self, name: &str) -> bool {
        let is_ping = (self.runs("mysqladmin") || self.runs("mariadb-admin")) && self.runs("ping");
        // Without quotes, an empty value leaves an option such as `-U` without its argument.
        let is_bare_word =
            [format!(" ${name}"), format!(" ${{{name}")].iter().any(|it| self.line.contains(it));
        (is_ping || self.runs("pg_isready")) && !is_bare_word && !self.runs("grep")
    }

    /// Returns whether the command names a program, with or without a directory.
    pub(crate) fn runs(&self, program: &str) -> bool {
        self.words().any(|it| program_name(it) == program)
    }

    /// Returns the program that the check starts first, without its directory and its wrappers.
    pub(crate) fn program(&self) -> Option<&str> {
        let mut commands = self.parsed.commands.iter().filter(|it| !it.is_substitution);
        commands.find(|it| it.program() != "set").map(ProgramInvocation::program)
    }

    /// Returns whether the check may pass although an address in it does not answer.
    pub(crate) fn has_alternative(&self) -> bool {
        self.has_fallback()
            || self.words().any(|it| matches!(it, "--resolve" | "--connect-to" | "--unix-socket"))
    }

    /// Returns whether the health check may pass although one of its commands fails, as `curl localhost || true` does.
    pub(crate) fn has_fallback(&self) -> bool {
        let is_success = |it: &ProgramInvocation| {
            // A variable may be 0.
            let may_be_zero = |code: &str| code == "0" || code.starts_with("${");
            it.program() == "exit" && it.words.get(1).is_some_and(|code| may_be_zero(&code.text))
        };
        // A fallback such as `|| exit 1` only passes the failure on.
        let fails = |it: &ProgramInvocation| {
            matches!(it.program(), "exit" | "false" | "kill") && !is_success(it)
        };

        // Assume that the last command decides the result. One from a variable may be `true`.
        let always_passes = |it: &ProgramInvocation| {
            is_success(it) || matches!(it.program(), ":" | "true") || it.program().starts_with("${")
        };
        // A `case` runs only one of its branches.
        let has_case = self.line.split([' ', ';', '\n']).any(|it| it == "esac");

        let commands = &self.parsed.commands;
        // A command after `||` can make up for a failure, and a condition of `if` only chooses a branch.
        commands.iter().any(|it| (it.is_fallback && !fails(it)) || it.is_condition)
            || commands.last().is_some_and(always_passes)
            || has_case
    }
}

/// Returns the addresses in the health check of a service.
pub(crate) fn health_calls<'a>(
    service: &Named<Service>,
    context: &RuleContext<'a>,
) -> impl Iterator<Item = &'a ServiceCall> + use<'a> {
    context.calls_of(service).iter().filter(|it| it.source.is_health_check())
}
