//! The health check of a service as rules see it: from the stack file, the image, or both.

use crate::rules::services::head;
use crate::source::{Named, Place};
use crate::stack::{Service, Stack};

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

    /// Returns the words that can be a host to connect to, without scheme, port and path.
    /// Values of HTTP headers are left out.
    pub(super) fn hosts(&self) -> impl Iterator<Item = &str> {
        let previous = std::iter::once("").chain(self.words());
        let is_header = |previous: &str| {
            previous.ends_with(':') || ["-H", "--header", "-e", "--referer"].contains(&previous)
        };
        let words = previous.zip(self.words()).filter(move |(previous, _)| !is_header(previous));
        words.filter_map(|(_, word)| {
            let address = word.split_once("://").map_or(word, |(_, rest)| rest);
            address.split(['/', '?']).next()?.rsplit('@').next()?.split(':').next()
        })
    }
}
