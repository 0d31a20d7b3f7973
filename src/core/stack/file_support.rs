//! Whether a service reads a value from the file that a `_FILE` variable names.
//!
//! The table in `file_variable` knows the images, with their versions and variants. But it is usually a start script
//! that reads the file, and a service can replace that script or make it run something else. So rules, helps and fixes
//! ask [`file_support`].

use crate::image::quirks::keeps_newline;
use crate::image::{Both, file_variable, program_for_image, secret_format, secret_reference};
use crate::image::{depends_on_version, later_version, plain_variable};
use crate::shell::program_name;
use crate::stack::Service;
use crate::stack::field::FieldValue;
use crate::stack::model::text;
use crate::value::shell::is_shell;

/// The name of the entrypoint in most official images.
const USUAL_ENTRYPOINT: &str = "docker-entrypoint.sh";

/// Whether a service can get the value of a variable from a file.
#[derive(Debug)]
pub enum FileSupport {
    Reads(FileReader),
    /// The image would read this variable, but the service has a start of its own.
    Bypassed(String),
    /// This version or variant of the image has no such variable.
    Lacks {
        is_verified: bool,
        /// The name that people try. `None` stands for any.
        mistaken_name: Option<&'static str>,
        /// Whether the container exits if that variable is set.
        rejects_it: bool,
        /// The first version that has the variable.
        since: Option<&'static str>,
    },
    Unknown,
}

/// How a service reads a value from a file.
#[derive(Debug)]
pub struct FileReader {
    image: String,
    /// The variable that names the file. For some images, it is the same one that takes the value.
    pub variable: String,
    /// A plausible name for that variable, which the image ignores.
    pub mistaken_name: Option<&'static str>,
    /// Whether this was confirmed in the image's start script or source code, for this version.
    pub is_verified: bool,
    /// What happens if the plain variable is set too.
    pub both: Both,
    /// The modes without which the container exits, such as `0400`. Empty if any will do.
    pub modes: &'static [&'static str],
    /// The user who must own a file with such a mode, unless that is root.
    pub owner: Option<u32>,
    /// A description of the file's content, if that is not the plain value.
    pub format: Option<&'static str>,
    /// Whether a final newline of the file becomes a part of the value.
    pub keeps_newline: bool,
    /// The plain variables of the service that must come from files too, or a new installation ignores them all.
    pub plain_siblings: Vec<&'static str>,
}

impl FileSupport {
    /// Returns how the service reads the file, if it does.
    pub fn reader(self) -> Option<FileReader> {
        match self {
            Self::Reads(reader) => Some(reader),
            Self::Bypassed(_) | Self::Lacks { .. } | Self::Unknown => None,
        }
    }
}

impl FileReader {
    /// Returns the value with which the variable names a secret.
    pub fn reference(&self, secret: &str) -> String {
        secret_reference(&self.image, &self.variable, secret)
    }

    /// Whether it is enough to put the value into a secret with the default mode, so that a fix can do it.
    pub fn takes_plain_secret(&self) -> bool {
        self.modes.is_empty() && self.format.is_none() && self.plain_siblings.is_empty()
    }
}

/// Returns whether and how a service can read the value of `variable` from a file, as the `postgres` image reads
/// `POSTGRES_PASSWORD` from the file that `POSTGRES_PASSWORD_FILE` names.
pub fn file_support(service: &Service, variable: &str) -> FileSupport {
    let image = text(service.image.as_ref());
    let Some(row) = file_variable(image, variable) else { return FileSupport::Unknown };
    // In the table of images, a row without a name means that the image is known to lack a file variable.
    let Some(name) = row.name else {
        return FileSupport::Lacks {
            is_verified: row.verified,
            mistaken_name: row.not,
            rejects_it: row.both == Both::Fails,
            since: later_version(image, variable),
        };
    };
    // It is usually the image's start script that reads the file, and `entrypoint` or `command` can bypass that.
    if !starts_as_usual(service) {
        return FileSupport::Bypassed(name);
    }

    // A variable in the tag hides the version.
    let may_be_too_old =
        FieldValue::of(service.image.as_ref()).is_unknown() && depends_on_version(image, variable);
    // The numeric ID in `user: "1000:1000"` overrides the image's user.
    let user = text(service.user.as_ref()).split(':').next().and_then(|it| it.parse().ok());
    FileSupport::Reads(FileReader {
        image: image.to_owned(),
        format: secret_format(image, &name),
        keeps_newline: keeps_newline(image, &name),
        plain_siblings: plain_siblings(service, variable),
        variable: name,
        mistaken_name: row.not,
        is_verified: row.verified && !may_be_too_old,
        both: row.both,
        modes: row.modes,
        // The owner only matters if the image demands a mode such as `0400`. Root owns a secret by default.
        owner: user.or(row.uid).filter(|it| *it != 0 && !row.modes.is_empty()),
    })
}

/// Returns the variables that a service sets to plain values, and that have to move into files together with
/// `variable`.
///
/// Some programs ignore a whole group of variables if only some come from files, as Nextcloud does with
/// `MYSQL_DATABASE`, `MYSQL_USER` and `MYSQL_PASSWORD`.
fn plain_siblings(service: &Service, variable: &str) -> Vec<&'static str> {
    let names = || service.environment.iter().map(|it| it.name.as_str());
    let is_set = |name: &String| names().any(|it| it.trim_end_matches("_FILE") == name);
    let is_plain = |name: &&str| *name != variable && names().any(|it| it == *name);

    let groups =
        program_for_image(text(service.image.as_ref())).into_iter().flat_map(|it| &it.file_groups);
    groups
        .filter(|group| {
            // Any mix works if the service sets all the variables in `unless`.
            group.variables.iter().any(|it| it == variable) && !group.unless.iter().all(is_set)
        })
        .flat_map(|group| group.variables.iter().map(String::as_str))
        .filter(is_plain)
        .collect()
}

/// Returns how a service reads the file that a variable such as `POSTGRES_PASSWORD_FILE` names, if it is known to.
pub fn file_reader(service: &Service, file_variable: &str) -> Option<FileReader> {
    let plain = plain_variable(text(service.image.as_ref()), file_variable)?;
    file_support(service, &plain).reader()
}

/// Whether the entrypoint of the image runs, and starts the image's own program.
///
/// That holds for `command: [postgres, -c, fsync=off]`, and for a shell that calls `docker-entrypoint.sh postgres`. With
/// `command: /backup.sh`, the entrypoint of PostgreSQL only runs that script.
fn starts_as_usual(service: &Service) -> bool {
    let start = program_for_image(text(service.image.as_ref())).and_then(|it| it.start.as_ref());
    let entrypoint =
        start.and_then(|it| it.entrypoint.first()).map_or(USUAL_ENTRYPOINT, |it| program_name(it));

    // Split the items into words, to see into a script such as `sh -c "…"` too.
    let items = service.entrypoint.iter().chain(&service.command).flatten();
    let pieces = items.flat_map(|argument| {
        argument.split(|character: char| character.is_whitespace() || "\"';".contains(character))
    });
    let words: Vec<&str> = pieces.filter(|it| !it.is_empty()).collect();
    // Find the arguments that the image's entrypoint gets.
    let arguments = match words.iter().rposition(|it| program_name(it) == entrypoint) {
        Some(at) => &words[at + 1..],
        // The service has replaced that entrypoint, and doesn't call it.
        None if service.entrypoint.is_some() => return false,
        None => &words[..],
    };

    // Without arguments, with an option first, or with a wrapper's `"$@"`, no other program is named.
    let Some(first) = arguments.first().filter(|it| !it.starts_with('-') && **it != "$@") else {
        return true;
    };
    match start.map_or(&[][..], |it| &it.servers) {
        // If the image's server commands are not listed, accept anything but a shell or a shell script.
        [] => !is_shell(first) && first.rsplit('.').next() != Some("sh"),
        servers => servers.iter().any(|it| it == first),
    }
}
