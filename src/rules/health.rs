//! The health check of a service as rules see it: from the stack file, the image, or both.

use swarm_plan_core::source::{Named, Place};
use swarm_plan_core::stack::{Service, Stack};
use swarm_plan_core::value::shell::is_shell;

use crate::rules::calls::Call;
use crate::rules::framework::rule::Findings;
use crate::rules::services::head;

/// The command of a health check.
pub(super) struct HealthCommand<'a> {
    service: &'a Named<Service>,
    /// The words after `CMD` or `CMD-SHELL`, joined by spaces.
    pub line: String,
}

impl<'a> HealthCommand<'a> {
    /// Returns the command that the Engine runs for a service, if one is known.
    pub(super) fn for_service(service: &'a Named<Service>, stack: &Stack) -> Option<Self> {
        let check = stack.images.health_check(service)?;
        Some(Self { service, line: check.test.get(1..)?.join(" ") })
    }

    /// Returns whether the command comes from the image.
    pub(super) fn is_inherited(&self) -> bool {
        self.service.healthcheck.as_ref().is_none_or(|it| it.test.is_empty())
    }

    /// Returns the word of `test` that contains `text`, or else the location of the image.
    pub(super) fn place_of(&self, text: &str) -> Place {
        let mut words = self.service.healthcheck.iter().flat_map(|it| &it.test);
        words.find(|it| it.value.contains(text)).map_or_else(|| head(self.service), |it| it.place)
    }

    /// Returns the words of the command, without quotes and the operators of a shell.
    pub(super) fn words(&self) -> impl Iterator<Item = &str> {
        let is_separator = |c: char| c.is_whitespace() || "\"'`();|&,".contains(c);
        self.line.split(is_separator).filter(|it| !it.is_empty())
    }

    /// Returns whether the command names a program, with or without a directory.
    pub(super) fn runs(&self, program: &str) -> bool {
        self.words().any(|it| it.rsplit('/').next() == Some(program))
    }

    /// Returns the program that the check starts first, without its directory and a shell around it.
    pub(super) fn program(&self) -> Option<&str> {
        let mut names = self.words().filter_map(|it| it.rsplit('/').next());
        names.find(|it| !is_shell(it) && !matches!(*it, "exec" | "-c" | "-ec"))
    }

    /// Returns whether the check may pass although an address in it does not answer.
    pub(super) fn has_alternative(&self) -> bool {
        self.has_fallback()
            || self.words().any(|it| matches!(it, "--resolve" | "--connect-to" | "--unix-socket"))
    }

    /// Returns whether the check may pass although one of its commands fails.
    pub(super) fn has_fallback(&self) -> bool {
        let fails = |rest: &str| {
            let mut words =
                rest.split(|it: char| !it.is_alphanumeric()).filter(|it| !it.is_empty());
            match words.next() {
                Some("exit") => words.next() != Some("0"),
                other => matches!(other, Some("false" | "kill")),
            }
        };
        !self.line.split("||").skip(1).all(fails)
            || self.line.trim_end().ends_with("exit 0")
            || self.words().any(|it| it == "if")
    }
}

/// Returns the addresses in the health check of a service.
pub(super) fn health_calls<'a>(
    service: &Named<Service>,
    found: &Findings<'a>,
) -> impl Iterator<Item = &'a Call> + use<'a> {
    found.calls_of(service).iter().filter(|it| it.source.is_health_check())
}
