//! Image references such as `registry.example.com:5000/app:1.2@sha256:…`.
//!
//! This file splits a reference into its parts, and `grammar` checks their characters.

mod grammar;

use std::ops::Range;

use crate::value::digest::{self, is_hexadecimal};
use crate::value::quote::{lower, lower_text};
use crate::value::{Part, ValueParseError};

const DEFAULT_DOMAIN: &str = "docker.io";
const LEGACY_DOMAIN: &str = "index.docker.io";
const OFFICIAL: &str = "library/";
const LONGEST_PATH: usize = 255;

/// A parsed image reference.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Image {
    /// The registry, `docker.io` by default. Empty for a bare image ID, and if the host name is
    /// invalid so that Docker treats it as part of the repository, as in `my_host.net/app`.
    pub domain: String,
    /// The repository in the registry, such as `library/nginx`; empty for a bare identifier.
    pub path: String,
    pub tag: Option<Part>,
    pub digest: Option<Part>,
    /// The byte range of the repository, without the registry.
    pub path_range: Range<usize>,
}

impl Image {
    /// Returns the fully qualified repository, such as `docker.io/library/nginx`.
    pub fn name(&self) -> String {
        if self.domain.is_empty() {
            return self.path.clone();
        }
        format!("{}/{}", self.domain, self.path)
    }

    /// Returns the repository in its short form, such as `nginx`.
    pub fn familiar_name(&self) -> String {
        if self.domain != DEFAULT_DOMAIN {
            return self.name();
        }
        let short = self.path.strip_prefix(OFFICIAL).filter(|it| !it.contains('/'));
        short.unwrap_or(&self.path).to_owned()
    }

    /// Returns the whole reference in its short form, such as `nginx:1.27`.
    pub fn familiar(&self) -> String {
        let mut out = self.familiar_name();
        if let Some(tag) = &self.tag {
            out = format!("{out}:{}", tag.text);
        }
        match &self.digest {
            Some(digest) if out.is_empty() => digest.text.clone(),
            Some(digest) => format!("{out}@{}", digest.text),
            None => out,
        }
    }

    /// Whether the reference is an image's identifier or digest alone.
    pub fn is_identifier(&self) -> bool {
        self.path.is_empty()
    }
}

/// The reason why an image reference is invalid.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
pub enum Reason {
    /// The reference has uppercase letters. `name` is set if Docker's message includes the
    /// repository.
    #[error("{}", uppercase(name.as_deref()))]
    Uppercase { name: Option<String> },
    #[error("invalid reference format")]
    Format,
    #[error("repository name must not be more than {LONGEST_PATH} characters")]
    TooLong,
    #[error(transparent)]
    Digest(digest::Reason),
}

fn uppercase(name: Option<&str>) -> String {
    match name {
        Some(name) => {
            format!("invalid reference format: repository name ({name}) must be lowercase")
        }
        None => "repository name must be lowercase".to_owned(),
    }
}

/// Parses a reference as Docker does. This also accepts a bare image ID or digest.
///
/// Docker prefixes the error with `invalid image reference for service NAME: `.
pub fn read(text: &str) -> Result<Image, ValueParseError<Reason>> {
    let is_id = text.len() == 64 && is_hexadecimal(text);
    if is_id || (text.starts_with("sha") && digest::verify(text).is_ok()) {
        let algorithm = if is_id { "sha256:" } else { "" };
        let digest = Part { text: [algorithm, text].concat(), range: 0..text.len() };
        return Ok(Image { digest: Some(digest), ..Image::default() });
    }
    let written = Written::split(text);
    let image = written.image();
    written.fault(&image).map_or(Ok(image), Err)
}

/// A reference that is split at its separators, but not checked.
struct Written<'a> {
    text: &'a str,
    /// The part before the first slash, if it is meant as a registry.
    registry: Option<&'a str>,
    /// The byte range of the repository.
    repository: Range<usize>,
    tag: Option<&'a str>,
    digest: Option<&'a str>,
}

impl<'a> Written<'a> {
    fn split(text: &'a str) -> Self {
        let cut = |text: &'a str, at| {
            text.split_once(at).map_or((text, None), |(before, after)| (before, Some(after)))
        };
        let is_registry =
            |it: &&str| *it == "localhost" || it.contains(['.', ':']) || has_upper(it);

        let registry = text.split_once('/').map(|(first, _)| first).filter(is_registry);
        let start = registry.map_or(0, |it| it.len() + 1);
        let (tagged, digest) = cut(&text[start..], '@');
        let (repository, tag) = cut(tagged, ':');
        Self { text, registry, repository: start..start + repository.len(), tag, digest }
    }

    fn is_on_hub(&self) -> bool {
        matches!(self.registry, None | Some(DEFAULT_DOMAIN | LEGACY_DOMAIN))
    }

    /// Returns what Docker puts before the repository.
    fn namespace(&self) -> &'static str {
        let is_official = self.is_on_hub() && !self.text[self.repository.start..].contains('/');
        if is_official { OFFICIAL } else { "" }
    }

    /// Returns the meaning of the parts, assuming that they are valid.
    fn image(&self) -> Image {
        // A registry that is not a valid host counts as the start of the repository.
        let host = self.registry.filter(|it| grammar::is_host(it));
        let path_range = host.map_or(0, |_| self.repository.start)..self.repository.end;
        let part = |start: usize, text: &str| Part::of(self.text, start..start + text.len());
        Image {
            domain: if self.is_on_hub() { DEFAULT_DOMAIN } else { host.unwrap_or("") }.to_owned(),
            path: [self.namespace(), &self.text[path_range.clone()]].concat(),
            tag: self.tag.map(|it| part(self.repository.end + 1, it)),
            digest: self.digest.map(|it| part(self.text.len() - it.len(), it)),
            path_range,
        }
    }

    fn is_well_formed(&self) -> bool {
        self.registry.is_none_or(|it| grammar::is_host(it) || grammar::is_repository(it))
            && grammar::is_repository(&self.text[self.repository.clone()])
            && self.tag.is_none_or(grammar::is_tag)
            && self.digest.is_none_or(grammar::is_digest)
    }

    /// Returns the error with which Docker refuses this image reference, if it does. The checks are in Docker's order.
    /// `image` has the parsed parts, from [`Self::image`].
    fn fault(&self, image: &Image) -> Option<ValueParseError<Reason>> {
        // Docker's message takes everything before the colon as the name, even `@sha256`.
        let start = self.repository.start;
        let name = self.text[start..].split(':').next().unwrap_or_default();
        if has_upper(name) {
            let reason = Reason::Uppercase { name: Some([self.namespace(), name].concat()) };
            return Some(ValueParseError::new(reason, start..start + name.len()));
        }

        if !self.is_well_formed() {
            // Docker has a second message about case, without a name, for a reference that is valid in lowercase.
            let is_valid_in_lowercase = Written::split(&lower_text(self.text)).is_well_formed();
            let reason = if is_valid_in_lowercase {
                Reason::Uppercase { name: None }
            } else {
                Reason::Format
            };
            return Some(ValueParseError::new(reason, 0..self.text.len()));
        }

        if image.path.len() > LONGEST_PATH {
            return Some(ValueParseError::new(Reason::TooLong, image.path_range.clone()));
        }
        let Part { text, range } = image.digest.as_ref()?;
        digest::verify(text)
            .err()
            .map(|it| ValueParseError::new(Reason::Digest(it.reason), range.clone()))
    }
}

fn has_upper(text: &str) -> bool {
    text.chars().any(|c| lower(c) != c)
}

#[cfg(test)]
mod tests;
