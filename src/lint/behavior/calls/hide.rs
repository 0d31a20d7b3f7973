//! Keeps the pieces of hidden values out of the table. Output masks such a value only as a whole, so a host
//! or a port that was cut from it would be printed.

use rustc_hash::FxHashSet;
use swarm_plan_core::secret::is_secret_name;
use swarm_plan_core::source::{SourceId, Sources, Span};
use swarm_plan_core::stack::Stack;

use crate::behavior::calls::call::{CallSource, ServiceCall};
use crate::masking::confidential::{is_outside, is_outside_variable};

/// The places of a stack that have hidden values.
pub(crate) struct HiddenPlaces<'a> {
    sources: &'a Sources,
    /// The stack files and env files outside the repository.
    files: FxHashSet<SourceId>,
    /// The paths of the configs outside the repository.
    configs: FxHashSet<&'a str>,
    /// The strings that use a secret variable, or one from such a file.
    strings: FxHashSet<Span>,
}

impl<'a> HiddenPlaces<'a> {
    pub(crate) fn new(stack: &'a Stack, sources: &'a Sources) -> Self {
        let files = sources.all().filter(|(_, file)| is_outside(&file.text));
        let configs =
            stack.context.config_texts.contents.iter().filter(|(_, text)| is_outside(text));
        let uses = stack.variables.iter().filter(|it| it.is_set);
        let uses = uses.filter(|it| is_secret_name(&it.name) || is_outside_variable(&it.name));
        Self {
            sources,
            files: files.map(|(id, _)| id).collect(),
            configs: configs.map(|(path, _)| path.as_str()).collect(),
            strings: uses.map(|it| it.place.span).collect(),
        }
    }

    /// Whether a value is hidden as a whole or in part.
    fn contains(&self, span: Span) -> bool {
        self.files.contains(&span.source) || self.strings.contains(&span)
    }

    /// Like [`Self::contains`], for any part of a value.
    pub(crate) fn overlaps(&self, span: Span) -> bool {
        self.contains(span) || self.strings.iter().any(|it| it.contains(span))
    }

    /// Whether a `port` at this span may come from a hidden value. The `5432` in `shop:${PASSWORD}@db:5432` does not.
    pub(crate) fn hides_port(&self, span: Span, port: u32) -> bool {
        let lacks_port = |string: &Span| {
            let written =
                self.sources.get(string.source).text.get(string.range()).unwrap_or_default();
            !written.split(|it: char| !it.is_ascii_digit()).any(|it| it.parse() == Ok(port))
        };
        self.files.contains(&span.source)
            || self.strings.iter().any(|it| it.contains(span) && lacks_port(it))
    }

    /// Whether a configuration file with this name is hidden.
    pub(crate) fn has_config(&self, name: &str) -> bool {
        self.configs.iter().any(|path| path.ends_with(name))
    }

    /// Removes the port and the scheme of a call if they may come from a value that reports must hide, such as a secret
    /// variable or a file outside the repository.
    ///
    /// If the host may be hidden too, `reduce` removes both and marks the call as a guess.
    pub(super) fn apply(&self, call: &mut ServiceCall) {
        let span = call.place.span;
        match &call.file {
            // The address is in a config file outside the repository.
            Some(file) if self.configs.contains(file.path.as_str()) => reduce(call),
            // Nothing is hidden in an ordinary value, or in the health check of an image, whose `span` is only where
            // the image is named.
            None if call.source == CallSource::ImageHealthCheck || !self.contains(span) => {}
            // The whole file is hidden, or the host wasn't found in it, and so may come from the hidden variable.
            None if self.files.contains(&span.source) || call.span.is_none() => reduce(call),
            // The host is written out, as in `postgres://shop:${PASSWORD}@db`. Keep only the parts that are too.
            None => {
                let written =
                    self.sources.get(span.source).text.get(span.range()).unwrap_or_default();
                call.port.take_if(|it| !written.contains(&format!(":{it}")));
                if !written.contains(&call.scheme) {
                    call.scheme.clear();
                }
            }
            // A config file of the repository is not hidden.
            Some(_) => {}
        }
    }
}

/// Makes a call a guess, which is shown only if its host is the name of a service.
pub(super) fn reduce(call: &mut ServiceCall) {
    call.port = None;
    call.is_guess = true;
    call.scheme.clear();
}
