//! Reads the files of Traefik's container from the repository. Each is read, refused or unknown.

use std::collections::BTreeSet;
use std::path::Path;

use swarm_plan_core::image::build::Builds;
use swarm_plan_core::image::traefik::TraefikKey;
use swarm_plan_core::source::{self, Files};
use swarm_plan_core::stack::{Service, Stack};

use crate::behavior::calls::config::mounts::ContainerMounts;
use crate::behavior::calls::config::read_bytes;
use crate::behavior::calls::config::traefik::file::{
    self, ParsedTraefikFile, TraefikFileSource, is_action,
};
use crate::behavior::calls::config::traefik::tree::{
    TraefikFileRange, TraefikLocation, TraefikNode, TraefikOrigin, TraefikValue,
};
use crate::behavior::message_format::backticked;
use crate::behavior::mounts::{has_unknown_target, path_contains};
use crate::behavior::traefik::decode::TraefikTreeKind;
use crate::behavior::traefik::fault::{FaultCertainty, FaultTopic, TraefikFault};
use crate::behavior::traefik::template::{self, TemplateInfluence, TemplateMistake};
use crate::masking::confidential::is_outside;

const TOML: &str = ".toml";

/// The endings of the files that Traefik reads, in the order in which it looks for them.
pub(super) const ENDINGS: [&str; 3] = [TOML, ".yaml", ".yml"];

/// The number of directories of routes that are listed for one proxy.
const MAX_DIRECTORIES: usize = 256;

/// Texts that show that a file only stands for the real one: it is encrypted, stored elsewhere, or a template of
/// another program.
const SIGNS_OF_TOOLS: [&str; 5] =
    ["$ANSIBLE_VAULT;", "ENC[AES256_GCM,", "oid sha256:", "{% ", "<%="];

/// The first bytes of the file `._NAME`, in which macOS keeps the attributes of `NAME`.
const APPLE_DOUBLE: [u8; 4] = [0x00, 0x05, 0x16, 0x07];

/// What is at a path of the container.
pub(super) enum PathContent {
    /// Nothing is mounted there.
    Absent,
    /// A directory above it is mounted, which may have such a file.
    Possible,
    /// A file is there, but what Traefik gets is not known.
    Unknown,
    /// Traefik cannot parse the file.
    Refused(Box<TraefikFault>),
    Read(Box<TraefikNode>),
}

/// The files of routes in a directory of the container, and below it.
pub(super) struct Listing {
    pub paths: BTreeSet<String>,
    /// Whether a part of it is not in the repository.
    pub is_open: bool,
}

/// The files that a service gives to Traefik.
pub(super) struct ContainerFiles<'a> {
    mounts: ContainerMounts<'a>,
    has_unknown_target: bool,
    /// Whether a program in the container, or one that renders the stack file, may render any file.
    may_render: bool,
    builds: &'a Builds,
    disk: &'a dyn Files,
}

impl<'a> ContainerFiles<'a> {
    /// `is_stock` is whether Traefik starts directly, from its public image.
    pub(super) fn of(
        service: &'a Service,
        is_stock: bool,
        stack: &'a Stack,
        builds: &'a Builds,
        disk: &'a dyn Files,
    ) -> Self {
        let mounts = ContainerMounts::of(service, stack);
        let has_unknown_target =
            has_unknown_target(service) || mounts.all.iter().any(|it| it.target.contains("${"));
        let may_render = !is_stock || stack.unknown.is_template;
        Self { mounts, has_unknown_target, may_render, builds, disk }
    }

    /// Reads the file at an absolute path of Traefik's container. `input` says whether it has options or routes.
    ///
    /// The path is followed through the service's mounts to a file of the repository. Without a mount that may hold
    /// it, the file is `Absent`, though a custom image may still have it.
    pub(super) fn read(&self, path: &str, input: TraefikTreeKind) -> PathContent {
        let Some(mount) = self.mounts.holder(path) else {
            return if self.has_unknown_target {
                PathContent::Possible
            } else {
                PathContent::Absent
            };
        };
        let exists = |it: &String| self.disk.size(Path::new(it)).is_ok();
        let Some(source_path) = mount.source_of(path).filter(exists) else {
            // The repository lacks the file. If it is mounted itself, it exists; a mounted directory only may have
            // it.
            return if mount.target == path { PathContent::Unknown } else { PathContent::Possible };
        };
        let Some(bytes) = read_bytes(&source_path, self.disk) else { return PathContent::Unknown };

        // A custom entrypoint or the deploy may edit the file, for example to replace `${HOST}`. Then a syntax error in
        // it isn't certain.
        let is_rewritten = self.may_render || self.builds.rewrites(&source_path);
        // Such a program, or Swarm for a config with a `template_driver`, may fill in its `{{ }}`. Then they needn't be
        // valid in Traefik's own templates.
        let is_rendered = is_rewritten || mount.is_template;
        let source = TraefikFileSource {
            path: &source_path,
            place: mount.place,
            is_toml: path.to_ascii_lowercase().ends_with(TOML),
            // Traefik runs every file of routes as a Go template, but not its file of options.
            is_template: is_rendered || input == TraefikTreeKind::Routes,
            is_final: !is_rewritten,
        };
        Reader { source, input, is_rendered }.decode(&bytes)
    }

    /// Lists Traefik's dynamic configuration files at any depth below a directory of its container. The listing is
    /// *open* if there may be more, as when a variable hides the target of a mount.
    pub(super) fn list(&self, directory: &str) -> Listing {
        let mut listing = Listing { paths: BTreeSet::new(), is_open: self.has_unknown_target };

        // The search starts at the directory, and at each directory that is mounted below it.
        let mut tops = BTreeSet::from([directory.to_owned()]);
        for mount in self.mounts.all.iter().filter(|it| path_contains(directory, &it.target)) {
            if has_known_ending(&mount.target) {
                listing.paths.insert(mount.target.clone());
            } else if !mount.is_file {
                tops.insert(mount.target.clone());
            }
        }

        self.add_files_below(&tops, &mut listing);
        listing
    }

    /// Adds Traefik's dynamic configuration files at any depth below the container's directories `tops`, by looking at
    /// their sources in the repository. Sets `listing.is_open` if there may be files that we don't see.
    fn add_files_below(&self, tops: &BTreeSet<String>, listing: &mut Listing) {
        let mut pending = tops.clone();
        for _ in 0..MAX_DIRECTORIES {
            let Some(directory) = pending.pop_first() else { break };
            let Some(mount) = self.mounts.holder(&directory) else { continue };
            let source = mount.source_of(&directory);
            let names = source.map_or_default(|it| self.disk.file_names(Path::new(&it)));

            // If the source of one of the `tops` has neither such a file nor a subdirectory, assume that something else
            // fills it, such as the deploy.
            let may_have_routes = names.iter().any(|it| has_known_ending(it) || it.ends_with('/'));
            listing.is_open |= tops.contains(&directory) && !may_have_routes;

            for name in names {
                if let Some(name) = name.strip_suffix('/') {
                    pending.insert(format!("{directory}/{name}"));
                } else if has_known_ending(&name) {
                    listing.paths.insert(format!("{directory}/{name}"));
                }
            }
        }

        // Directories are left over if the search has reached its limit.
        listing.is_open |= !pending.is_empty();
    }
}

/// Whether Traefik reads a file with the ending of this path.
fn has_known_ending(path: &str) -> bool {
    ENDINGS.iter().any(|ending| path.to_ascii_lowercase().ends_with(ending))
}

/// Decides what Traefik makes of one file.
struct Reader<'a> {
    source: TraefikFileSource<'a>,
    input: TraefikTreeKind,
    /// Whether something may fill in placeholders before Traefik gets the file.
    is_rendered: bool,
}

impl Reader<'_> {
    /// Reads the file if it is text in an encoding that Traefik accepts.
    fn decode(&self, bytes: &[u8]) -> PathContent {
        if bytes.starts_with(&APPLE_DOUBLE) {
            return self.refuse(1, "is a binary file of macOS", "remove the file");
        }
        if self.source.is_toml && matches!(bytes, [0xff, 0xfe, ..] | [0xfe, 0xff, ..]) {
            return self.refuse(1, "is in UTF-16", "save the file as UTF-8");
        }

        match source::FileKind::Traefik.decode(bytes) {
            Ok(text) => self.parse_text(&text),
            // It may be encrypted.
            Err(_) if bytes.contains(&0) => PathContent::Unknown,
            Err(error) => self.refuse(error.line, "is not in UTF-8", "save the file as UTF-8"),
        }
    }

    /// Parses the text of one of Traefik's files, such as `traefik.yml`.
    ///
    /// The result is `Refused` if Traefik would reject the file. It is `Unknown` if Traefik might get another text than
    /// this one, for example because the file is encrypted, or because a template or the deploy can still repair the
    /// faulty line.
    fn parse_text(&self, text: &str) -> PathContent {
        // Skip a file that only stands for the real one, such as one that SOPS has encrypted. Skip a file outside the
        // repository too: findings quote pieces of it, which reports wouldn't mask.
        if is_outside(text) || SIGNS_OF_TOOLS.iter().any(|it| text.contains(it)) {
            return PathContent::Unknown;
        }

        // Traefik runs a template before it parses the result, so a mistake in the template comes first.
        if self.source.is_template
            && let Some(content) = self.check_template(text)
        {
            return content;
        }

        let parsed = file::parse(text, self.source);
        let Some((offset, problem, help)) = self.refusal_reason(&parsed) else {
            return PathContent::Read(Box::new(parsed.tree));
        };

        let line = text.lines().nth(line_of(text.as_bytes(), offset) - 1).unwrap_or_default();
        // `is_beyond_limits` means that only our parser gave up, so Traefik may well accept the file.
        if self.may_be_repaired(text, line, &parsed) || parsed.is_beyond_limits {
            return PathContent::Unknown;
        }

        // In a template, `may_be_repaired` holds for a line with `{{`. So if the line has one here, the file is no
        // template, and the user probably expected Traefik to fill it in.
        let help = if line.contains("{{") {
            "write the value itself; only dynamic configuration files are templates"
        } else {
            help
        };
        self.refuse(line_of(text.as_bytes(), offset), &problem, help)
    }

    /// Returns what becomes of a template that has a mistake, or whose actions can change its structure. Returns `None`
    /// if it can be parsed as it is written.
    fn check_template(&self, text: &str) -> Option<PathContent> {
        match template::check(text) {
            Err(TemplateMistake { offset, problem }) if !self.is_rendered => {
                let help = "write a variable as `{{ env \"NAME\" }}`; the file is a Go template, also in its comments";
                Some(self.refuse(line_of(text.as_bytes(), offset), &format!("has {problem}"), help))
            }
            // Another program has other functions, so the check may have ended before a block.
            Err(_) if text.contains("end }}") || text.contains("end}}") => {
                Some(PathContent::Unknown)
            }
            Ok(TemplateInfluence::Structure) => Some(PathContent::Unknown),
            _ if text.lines().any(is_action) => Some(PathContent::Unknown),
            _ => None,
        }
    }

    /// Whether a template or another program may remove the problem on this `line` of `text`.
    fn may_be_repaired(&self, text: &str, line: &str, parsed: &ParsedTraefikFile) -> bool {
        if self.source.is_template && line.contains("{{") {
            return true;
        }
        let may_have_placeholders = text.contains(['$', '%', '@']);
        !self.source.is_final && (may_have_placeholders || parsed.tree.children.is_empty())
    }

    /// Returns why Traefik refuses a file before it looks at its keys, or `None` if it doesn't.
    ///
    /// The result has the byte offset of the problem, which is 0 if it concerns the whole file, a clause such as "has a
    /// syntax error", and the help.
    fn refusal_reason(&self, parsed: &ParsedTraefikFile) -> Option<(usize, String, &'static str)> {
        let TraefikNode { value, children, .. } = &parsed.tree;
        let is_option = |it: &TraefikNode| {
            it.value != TraefikValue::Null && TraefikKey::options().child(&it.name).is_some()
        };
        let is_scalar = !matches!(value, TraefikValue::None | TraefikValue::Null);
        // The items of a list of sections are children named `[0]`, `[1]` and so on. A list of scalars is a value.
        let is_list = children.iter().any(|it| it.is("[0]"));

        let (offset, problem, help) = if let Some(offset) = parsed.error {
            let help = if self.source.is_toml {
                "check the quotes and brackets there, and that no key is repeated"
            } else {
                "check the indentation, quotes and brackets there"
            };
            (offset, "has a syntax error", help)
        } else if let Some((key, offset)) = &parsed.duplicate {
            return Some((
                *offset,
                format!("has the key {} twice", backticked(key)),
                "remove one of the two, or merge them",
            ));
        } else if let Some(offset) = parsed.empty_item {
            (offset, "has an empty item in a list", "remove the item")
        } else if let Some(offset) = parsed.date {
            (offset, "has a date without quotes", "put the value in quotes")
        } else if is_scalar || is_list {
            (0, "has no sections", "start each section with `NAME:`")
        } else if self.input == TraefikTreeKind::Options && !children.iter().any(is_option) {
            (0, "has no options", "write Traefik's options there, or do not mount the file")
        } else {
            return None;
        };
        Some((offset, problem.to_owned(), help))
    }

    fn refuse(&self, line: usize, problem: &str, help: &str) -> PathContent {
        let TraefikFileSource { path, place, is_final, .. } = self.source;
        let part = TraefikFileRange { path: path.into(), line, range: 0..0, is_final };
        let message = format!("Traefik cannot read {}, which {problem}", backticked(part.name()));
        let at = TraefikLocation { place, origin: TraefikOrigin::File(part) };
        let fault = TraefikFault::new(FaultTopic::File, self.input.effect(), &at, message);
        PathContent::Refused(Box::new(fault.help(help).only_if(!is_final, FaultCertainty::Likely)))
    }
}

/// Returns the one-based line of a byte offset.
fn line_of(content: &[u8], offset: usize) -> usize {
    let end = offset.min(content.len().saturating_sub(1));
    memchr::memchr_iter(b'\n', &content[..end]).count() + 1
}
