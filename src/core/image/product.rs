//! Looks up facts about a well-known image.

use std::cell::RefCell;

use rustc_hash::FxHashMap;

use crate::image::mirror::{is_release, possible_originals};
use crate::image::program::{Program, Role, Start, is_before};
use crate::image::releases::{LastRead, ReleaseRange};
use crate::image::table::{self, ImageRow, ImageVariants};
use crate::image::{parse_tag_version, tag, upstream};
use crate::value::day::Day;

/// A well-known product and its images. The values come from the Dockerfile and entrypoint script
/// of the variant that the tag names.
#[derive(Debug)]
pub struct Product {
    /// The image names without a tag, and without a registry if it is Docker Hub.
    pub names: &'static [&'static str],
    pub kind: Kind,
    /// The protocol on its ports, such as `PostgreSQL`.
    pub speaks: &'static str,
    /// The TCP ports that clients connect to.
    pub ports: &'static [u32],
    /// The directories of persistent data, each with the first major version that uses it.
    pub data: &'static [(u32, &'static str)],
    /// Whether a second process on the same data directory corrupts it or fails to start.
    pub single_writer: bool,
    pub curl: Tool,
    pub wget: Tool,
}

/// The purpose of an image.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Kind {
    /// Stores data that clients rely on.
    Database,
    /// Stores data in a cluster that stops if it loses the majority of its members.
    Quorum,
    /// Stores messages.
    Queue,
    /// Stores data that can be recreated.
    Cache,
    /// An application that stores user data, such as builds, files and accounts.
    Keeper,
    /// A reverse proxy or load balancer, which clients connect to directly.
    Proxy,
    Other,
}

/// Whether a program is in an image.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Tool {
    Unknown,
    Absent,
    /// Only Alpine variants have it, as part of BusyBox.
    OnAlpine,
    /// In every variant.
    Present,
}

/// A product and the version of it that a service runs.
#[derive(Clone, Copy, Debug)]
pub struct RecognizedImage<'a> {
    pub product: &'static Product,
    program: &'static Program,
    /// The tag, as written.
    pub tag: Option<&'a str>,
    /// The newest major version, if the tag follows it.
    newest: Option<u32>,
    /// The name of the image in the table of products.
    name: &'static str,
    /// Whether only its name and version suggest that the image is a copy of that one.
    is_copy: bool,
    /// All variants, if a variable or a bare digest hides which of them the image is.
    open_variants: Option<&'static ImageVariants>,
}

/// Looks up an image, which may include a registry, tag and digest. Returns `None` if it is not in
/// the table of well-known programs. The image can also come from a mirror, or be a copy in a private registry.
pub fn recognize_image(image: &str) -> Option<RecognizedImage<'_>> {
    thread_local! {
        /// Caches the latest answers, without their tags, because many rules ask about each service.
        static ANSWERS: RefCell<FxHashMap<String, Option<RecognizedImage<'static>>>> = RefCell::default();
    }

    let known = ANSWERS.with_borrow(|it| it.get(image).copied()).unwrap_or_else(|| {
        let known = look_up(image);
        ANSWERS.with_borrow_mut(|answers| {
            if answers.len() == MAX_ANSWERS {
                answers.clear();
            }
            answers.insert(image.to_owned(), known);
        });
        known
    })?;
    Some(RecognizedImage { tag: tag(image), ..known })
}

/// The number of answers of [`recognize_image`] that a thread keeps.
const MAX_ANSWERS: usize = 1024;

/// Finds an image in the table of programs, either by its public name or as a copy in a private registry,
/// such as `registry.example.org/postgres:17`. Unlike [`recognize_image`], it leaves `tag` empty, so the result doesn't
/// borrow from `image`.
///
/// The table has facts such as an image's ports and data directories. A private image is only presumed to be a
/// copy, because of its name. Returns `None` if the image is unknown, or if that presumption is too weak.
fn look_up(image: &str) -> Option<RecognizedImage<'static>> {
    let written = upstream(image);
    let tag = tag(image);
    let public = table::named(written);
    let (name, rows) = public.or_else(|| possible_originals(written).find_map(table::named))?;
    let ImageRow { program, product } = rows.for_tag(rows.usual.program.release(name, tag));

    let is_copy = public.is_none();
    if is_copy && !is_plausible_copy(name, tag, product) {
        return None;
    }

    // A pull of `postgres:latest` gets the newest major version, unless a digest pins another. That version is only
    // known for the original image, the first name in its row, and not for a copy or another publisher's build.
    let has_digest = image.contains('@');
    let follows_newest = program.newest.as_ref().is_some_and(|newest| {
        let is_moving =
            tag.is_none_or(|tag| tag == "latest" || newest.tags.iter().any(|it| it == tag));
        let is_original = || !is_copy && program.names[0] == name;
        is_moving && !has_digest && is_original()
    });
    let newest = if follows_newest { program.newest_major_on(None) } else { None };

    // The tag selects a variant, such as `alpine`. A digest alone, or a tag with a variable, does not show which.
    // `open_variants` then has all of them.
    let is_variant_unknown = tag.map_or(has_digest, |it| it.contains('$'));
    let open_variants = is_variant_unknown.then_some(rows);
    Some(RecognizedImage { product, program, tag: None, newest, name, is_copy, open_variants })
}

/// Whether a private image with this `tag` is likely a copy of the public image `name`. It could instead be the user's
/// own application, named after the server that it is built on, such as `registry.example.org/nginx:latest`.
fn is_plausible_copy(name: &str, tag: Option<&str>, product: &Product) -> bool {
    // A name with a namespace, such as `grafana/grafana`, is specific enough.
    if name.contains('/') {
        return true;
    }
    // Otherwise, the tag needs a major version that fits the product's releases, as in `postgres:17`. If those are not
    // known, accept any version of a data store, which is a product with `ports`. Applications rarely have such names.
    is_release(name, tag).unwrap_or(!product.ports.is_empty())
}

/// Returns the newest major version of an image if its tag follows that version. Returns `None` if
/// it is pinned by a digest.
pub fn newest(image: &str) -> Option<u32> {
    recognize_image(image)?.newest
}

/// Returns the row of the image that [`recognize_image`] finds.
pub fn program_for_image(image: &str) -> Option<&'static Program> {
    recognize_image(image).map(|it| it.program)
}

/// Returns the name of the public image that an image is, or is a copy of.
pub(super) fn public_name(image: &str) -> &str {
    recognize_image(image).map_or_else(|| upstream(image), |it| it.name)
}

/// Whether an image has a role.
pub fn has_role(image: &str, role: Role) -> bool {
    program_for_image(image).is_some_and(|it| it.is(role))
}

/// Returns the single-writer product that stores its data in `folder`, if the path is specific to
/// it, such as `/var/lib/mysql`. This identifies images derived from the product.
pub fn keeping(folder: &str) -> Option<RecognizedImage<'static>> {
    let is_named =
        ["/usr/share/", "/var/lib/", "/var/opt/"].iter().any(|it| folder.starts_with(it));
    if is_named { copy_with_data(folder, &|_| true) } else { None }
}

/// Returns the single-writer product that stores its data in `folder`, and that one of the `variables` sets up. This
/// identifies a database in an image with any name.
pub fn recognized(folder: &str, variables: &[&str]) -> Option<RecognizedImage<'static>> {
    copy_with_data(folder, &|program| {
        program.first_start.iter().any(|it| variables.contains(&it.as_str()))
    })
}

/// Identifies an image by its data directory, such as MySQL by `/var/lib/mysql`. Returns the first product that `fits`,
/// among those whose data only one process may use at a time.
///
/// The result has `is_copy` set and no version, because the image is only presumed to be built on that product.
fn copy_with_data(
    folder: &str,
    fits: &dyn Fn(&Program) -> bool,
) -> Option<RecognizedImage<'static>> {
    let keeps = |row: &ImageRow| {
        row.product.single_writer && row.product.data.iter().any(|(_, path)| *path == folder)
    };
    let mut rows = table::with_path(folder).map(|it| it.usual);
    let ImageRow { program, product } = rows.find(|it| keeps(it) && fits(it.program))?;

    let name = product.names.first()?;
    Some(RecognizedImage {
        product,
        program,
        tag: None,
        newest: None,
        name,
        is_copy: true,
        open_variants: None,
    })
}

/// Ports that are rarely used by anything but one product.
const WELL_KNOWN: &[u32] = &[1433, 2379, 3306, 5432, 6379, 9042, 9200, 11211, 27017];

/// Returns the data store that a well-known port identifies.
pub fn serving(port: u32) -> Option<&'static Product> {
    if !WELL_KNOWN.contains(&port) {
        return None;
    }
    table::all().map(|it| it.product).find(|it| it.ports.contains(&port))
}

impl<'a> RecognizedImage<'a> {
    /// Returns the tag, or the last release of a name that has ended.
    pub(super) fn release(&self) -> Option<&'a str> {
        self.program.release(self.name, self.tag)
    }

    /// Returns its row in the table of programs.
    pub fn program(&self) -> &'static Program {
        self.program
    }

    /// Returns the name of the program for messages.
    pub fn title(&self) -> &'static str {
        self.program.title.as_deref().unwrap_or(self.name)
    }

    /// Returns the same product for an image that is built on this one.
    #[must_use]
    pub fn as_base(self) -> Self {
        Self { is_copy: true, ..self }
    }

    /// Returns the image that a pull got on a past `day`. In December 2023, `postgres:latest` was version 16.
    #[must_use]
    pub fn as_of(self, day: Option<Day>) -> Self {
        Self { newest: self.newest.and_then(|_| self.program.newest_major_on(day)), ..self }
    }

    /// Returns the releases that its tag can mean.
    pub fn releases(&self) -> ReleaseRange {
        match (self.newest, self.program.last_read) {
            (Some(major), Some(LastRead(last))) if major == last[0] => ReleaseRange::Onward(last),
            // It is the tag of a past day, and we know what came later.
            (Some(major), _) => ReleaseRange::starting_with(&[major]),
            (None, _) => ReleaseRange::starting_with(&self.tag.map_or_default(parse_tag_version)),
        }
    }

    /// Returns where the table about its program ended on a `day`, or `None` if its history starts later.
    pub fn last_read_on(&self, day: Option<Day>) -> Option<LastRead> {
        // Only the row of the original image has the history.
        let (_, original) = table::named(self.program.origin())?;
        let major = original.usual.program.newest_major_on(day)?;
        let last_read = self.program.last_read.filter(|it| it.0[0] == major);
        Some(last_read.unwrap_or(LastRead([major, 0, 0])))
    }

    /// Returns the newest major version, if the tag follows it.
    pub fn newest(&self) -> Option<u32> {
        self.newest
    }

    /// Returns the name of the public image, such as `postgres`.
    pub fn name(&self) -> &'static str {
        self.name
    }

    /// Whether the image is in a private registry, where it may have been changed.
    pub fn is_copy(&self) -> bool {
        self.is_copy
    }

    /// Returns the major version, or `None` if the tag does not contain one.
    pub fn major(&self) -> Option<u32> {
        parse_tag_version(self.tag?).first().copied()
    }

    /// Returns the data directory. Returns `None` if the product has none, or if it depends on a
    /// version that the tag does not reveal.
    pub fn data(&self) -> Option<&'static str> {
        let paths = self.product.data;
        match paths {
            _ if self.may_differ_in(|it| it.product.data) => None,
            [] => None,
            [(_, path)] => Some(path),
            _ => {
                let major = self.major().or(self.newest)?;
                paths.iter().rev().find(|(since, _)| major >= *since).map(|(_, path)| *path)
            }
        }
    }

    /// Returns how the image starts, unless a copy or an unknown tag may start in another way.
    pub fn start(&self) -> Option<&'static Start> {
        let may_differ = self.is_copy || self.may_differ_in(|it| it.program.start.as_ref());
        // Projects add such a variant to their usual image.
        let is_distroless = self.tag.is_some_and(|it| it.contains("distroless"));
        self.program.start.as_ref().filter(|it| !(may_differ || (is_distroless && it.has_shell)))
    }

    /// Whether a fact depends on the variant, and the tag does not show which one this is.
    fn may_differ_in<T: PartialEq>(&self, fact: impl Fn(ImageRow) -> T) -> bool {
        self.open_variants.is_some_and(|it| it.differ_in(fact))
    }

    /// Whether the variant is built on Alpine.
    pub fn is_alpine(&self) -> bool {
        self.tag.is_some_and(|it| it.contains("alpine"))
    }

    /// Whether a program is known not to be in the image. Only `curl`, `wget` and `sh` are on record.
    pub fn lacks(&self, program: &str) -> bool {
        // Some images include `curl` from a certain release on.
        let has_curl =
            self.program.curl_since.as_deref().is_some_and(|it| !is_before(self.tag, it));
        let tool = match program {
            // A private copy of the image, or one that is built on it, may have added any program.
            _ if self.is_copy => Tool::Unknown,
            // The variants of the image differ, and the tag doesn't show which one this is.
            "curl" if self.may_differ_in(|it| it.product.curl) => Tool::Unknown,
            "wget" if self.may_differ_in(|it| it.product.wget) => Tool::Unknown,
            "sh" if self.start().is_some_and(|it| !it.has_shell) => Tool::Absent,
            "curl" if has_curl => Tool::Present,
            "curl" => self.product.curl,
            "wget" => self.product.wget,
            _ => Tool::Unknown,
        };

        match tool {
            // Every variant on Alpine has the wget of BusyBox.
            Tool::Absent => program != "wget" || !self.is_alpine(),
            // Only a tag can show that the variant is not Alpine.
            Tool::OnAlpine => !self.is_alpine() && self.tag.is_some(),
            Tool::Unknown | Tool::Present => false,
        }
    }

    /// Whether the image stores data that must not be lost.
    pub fn is_keeper(&self) -> bool {
        self.is_stateful() || self.product.kind == Kind::Keeper
    }

    /// Whether the image keeps data that is lost or broken when two tasks write it.
    pub fn is_stateful(&self) -> bool {
        matches!(self.product.kind, Kind::Database | Kind::Quorum | Kind::Queue)
    }
}

#[cfg(test)]
mod tests {
    use super::{WELL_KNOWN, keeping, newest, recognize_image, serving, table};

    #[test]
    fn data_directories_identify_products() {
        assert_eq!(keeping("/var/lib/mysql").map(|it| it.product.speaks), Some("MySQL"));
        assert!(keeping("/data").is_none());
    }

    #[test]
    fn images_are_known_by_any_spelling() {
        for image in
            ["postgres:17", "docker.io/library/postgres", "mirror.gcr.io/library/postgres:16"]
        {
            assert_eq!(
                recognize_image(image).map(|it| it.product.speaks),
                Some("PostgreSQL"),
                "{image}"
            );
        }
        assert!(recognize_image("me/postgres:17").is_none());
    }

    #[test]
    fn images_are_known_behind_a_mirror() {
        let found = |image| recognize_image(image).map(|it| (it.name(), it.is_copy()));
        assert_eq!(found("cache.example.org/hub/library/nginx"), Some(("nginx", false)));
        assert_eq!(found("localhost:5000/postgres:17"), Some(("postgres", true)));
        assert_eq!(found("example.org/a/b/cassandra:5.0"), Some(("cassandra", true)));
        assert_eq!(found("example.org/a/prom/prometheus"), Some(("prom/prometheus", true)));
        for image in [
            "example.org/postgres:1.4",
            "example.org/postgres:main",
            "example.org/postgres-backup:17",
            "example.org/shop/wordpress:1.2",
            "example.org/cache/bitnami/redis:7.4",
            "ghcr.io/me/postgres:17",
        ] {
            assert_eq!(found(image), None, "{image}");
        }
    }

    #[test]
    fn the_data_directory_depends_on_the_version() {
        let data = |image| recognize_image(image).and_then(|it| it.data());
        assert_eq!(data("postgres:17"), Some("/var/lib/postgresql/data"));
        assert_eq!(data("postgres:18-alpine"), Some("/var/lib/postgresql"));
        assert_eq!(data("postgres"), Some("/var/lib/postgresql"));
        assert_eq!(data("postgres:main"), None);
        assert_eq!(data("mysql"), Some("/var/lib/mysql"));
    }

    #[test]
    fn the_version_of_the_api_depends_on_the_release() {
        let api = |image| recognize_image(image).and_then(|it| it.program().api(it.tag)).is_some();
        for image in
            ["traefik:v1.7", "traefik:2.11.30", "traefik:v3.5", "portainer/portainer-ce:2.27.1"]
        {
            assert!(api(image), "{image}");
        }
        for image in ["traefik", "traefik:2", "traefik:v3.6", "portainer/portainer-ce:2.20.2"] {
            assert!(!api(image), "{image}");
        }
    }

    #[test]
    fn the_newest_version_depends_on_the_day() {
        let on = |image, day: &str| recognize_image(image)?.as_of(day.parse().ok()).newest();
        assert_eq!(on("postgres", "2025-09-24"), Some(17));
        assert_eq!(on("postgres", "2025-09-25"), Some(18));
        assert_eq!(on("postgres", "2015-01-01"), None);
        assert_eq!(on("postgres:16", "2025-09-25"), None);

        // A history must be updated together with the newest version.
        for name in table::all().flat_map(|it| it.product.names) {
            assert_eq!(on(name, "2999-01-01"), newest(name), "{name}");
        }
    }

    #[test]
    fn a_row_about_releases_names_the_last_one_that_was_read() {
        for program in table::all().map(|it| it.program) {
            let is_about_releases = program.upgrade.is_some()
                || program.newest.is_some()
                || !program.dump_formats.is_empty();
            assert!(!is_about_releases || program.last_read.is_some(), "{:?}", program.names);
        }
    }

    #[test]
    fn tags_without_a_version_are_the_newest() {
        for image in ["postgres", "docker.io/library/postgres:latest", "postgres:alpine"] {
            assert_eq!(newest(image), Some(19), "{image}");
        }
        let digest = format!("postgres:latest@sha256:{}", "0".repeat(64));
        for image in ["postgres:17", "postgres:alpine3.20", "me/postgres", "nginx", &digest] {
            assert_eq!(newest(image), None, "{image}");
        }
    }

    #[test]
    fn well_known_ports_identify_products() {
        assert_eq!(serving(5432).map(|it| it.speaks), Some("PostgreSQL"));
        assert!(WELL_KNOWN.iter().all(|it| serving(*it).is_some()));
        // Home Assistant uses this port as well as ClickHouse, so it identifies neither.
        assert!(serving(8123).is_none());
    }
}
