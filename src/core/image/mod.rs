//! Tables of facts about well-known images, such as data directories, ports and end-of-life dates.
//! Nothing is assumed about images that are not listed.
//!
//! Start with `product`, which looks an image up. The facts are in `programs.toml`: `table` reads it, and
//! `program` describes a row. `mirror`, `version` and `releases` interpret an image's name and tag, and files
//! such as `end_of_life` and `file_variable` each answer one question.
//!
//! `facts`, `dockerfile`, `layout` and `build` are about the images of a particular deploy instead, as a registry or
//! the repository describes them.

mod agent;
mod base;
pub mod build;
mod completions;
pub mod dockerfile;
pub mod drives;
pub mod dump;
mod end_of_life;
pub mod facts;
mod file_variable;
pub mod layout;
mod mirror;
mod official;
mod product;
pub mod program;
pub mod quirks;
pub mod releases;
mod settings;
mod table;
pub mod traefik;
mod unauthenticated;
mod unchecked;
pub mod upgrade;
mod version;

pub use agent::{is_node_agent, is_socket_proxy};
pub use base::absent_programs;
pub use end_of_life::{checked, ended_by};

pub use completions::{names, variables, versions};
pub(crate) use file_variable::secret_format;
pub use file_variable::{Both, FileVariable, file_variable, file_variables};
pub(crate) use file_variable::{depends_on_version, later_version, plain_variable};
pub use file_variable::{secret_reference, takes_secret_name};
pub use mirror::upstream;
pub use official::is_official;
pub use product::recognized;
pub use product::{
    Kind, Product, RecognizedImage, Tool, keeping, newest, recognize_image, serving,
};
pub use product::{has_role, program_for_image};
pub use settings::config_location;
pub use settings::{ConfigRemedy, unread, wants_executable, writes_settings};
pub use traefik::{labels as traefik_labels, options as traefik_options};
pub use unauthenticated::page_port;
pub use unauthenticated::{is_open, is_open_page};
pub use unchecked::accepts_any_certificate;
pub use version::parse_tag_version;

/// Returns an image's name without its tag, its digest, and the host of Docker Hub or a mirror of
/// it.
pub fn image_repository_name(image: &str) -> &str {
    let (name, _) = name_and_tag(image);
    without_registry(name)
}

/// Removes the host of Docker Hub or a mirror, and `library/`, from a name without tag or digest.
fn without_registry(name: &str) -> &str {
    let Some(slash) = name.bytes().position(|it| it == b'/') else { return name };
    let rest = &name[slash + 1..];
    match &name[..slash] {
        "docker.io" | "index.docker.io" | "registry-1.docker.io" | "mirror.gcr.io" => {
            rest.trim_prefix("library/")
        }
        "public.ecr.aws" => match rest.strip_prefix("docker/") {
            Some(rest) => rest.trim_prefix("library/"),
            None => name,
        },
        "library" => rest,
        _ => name,
    }
}

/// Splits an image reference into its name and tag, dropping the digest.
fn name_and_tag(image: &str) -> (&str, Option<&str>) {
    // Many rules call this for every service.
    let bytes = image.as_bytes();
    let end = memchr::memchr(b'@', bytes).unwrap_or(image.len());
    let start = memchr::memrchr(b'/', &bytes[..end]).unwrap_or_default();
    let colon = memchr::memchr(b':', &bytes[start..end]).map(|it| start + it);
    match colon {
        Some(colon) => (&image[..colon], Some(&image[colon + 1..end])),
        None => (&image[..end], None),
    }
}

/// Returns an image's name with its registry, such as `docker.io/library/nginx`.
pub fn full_name(image: &str) -> String {
    let name = image_repository_name(image);
    match name.split_once('/') {
        Some((host, _)) if host.contains(['.', ':']) || host == "localhost" => name.to_owned(),
        Some(_) => format!("docker.io/{name}"),
        None => format!("docker.io/library/{name}"),
    }
}

/// The tag of an image, as written.
pub fn tag(image: &str) -> Option<&str> {
    let (_, tag) = name_and_tag(image);
    tag
}
