//! Facts about well-known images, in tables: where they keep data, which ports they serve, which
//! versions have ended. What a table does not hold is not known.

mod agent;
#[doc(hidden)]
pub mod dockerfile;
mod end_of_life;
#[doc(hidden)]
pub mod facts;
mod file_variable;
mod newest;
mod offered;
mod official;
mod open;
mod product;
mod products;
#[doc(hidden)]
pub mod quirks;
mod settings;
mod traefik;
mod unchecked;
mod version;

pub use agent::{is_node_agent, is_socket_proxy};
pub use end_of_life::{checked, ended_by};

#[expect(deprecated, reason = "programs may call it")]
pub use end_of_life::ended;
pub use file_variable::{Both, FileVariable, file_variable, file_variables};
pub use newest::newest;
pub use offered::{names, traefik_options, variables, versions};
pub use official::is_official;
#[doc(hidden)]
pub use open::page_port;
pub use open::{is_open, is_open_page};
pub use product::{Kind, Known, Product, Tool, keeping, known, serving};
pub use settings::{Unread, unread, wants_executable, writes_settings};
#[doc(hidden)]
pub use traefik::{NEWEST_TRAEFIK, option_since};
pub use traefik::{Unknown, labels as traefik_labels, unknown_option};
pub use unchecked::accepts_any_certificate;
pub use version::version;

/// The name of an image without tag, digest and the address of Docker Hub or of a place that copies its
/// official images.
pub fn repository(image: &str) -> &str {
    without_registry(name_and_tag(image).0)
}

/// The same of a name without tag and digest.
fn without_registry(name: &str) -> &str {
    let Some(slash) = name.bytes().position(|it| it == b'/') else { return name };
    let rest = &name[slash + 1..];
    match &name[..slash] {
        "docker.io" | "index.docker.io" | "registry-1.docker.io" | "mirror.gcr.io" => {
            rest.strip_prefix("library/").unwrap_or(rest)
        }
        "public.ecr.aws" => match rest.strip_prefix("docker/") {
            Some(rest) => rest.strip_prefix("library/").unwrap_or(rest),
            None => name,
        },
        "library" => rest,
        _ => name,
    }
}

/// Both as they are written, without the digest.
fn name_and_tag(image: &str) -> (&str, Option<&str>) {
    let (mut end, mut colon) = (image.len(), None);
    // Many rules ask for the name of each service.
    for (at, byte) in image.bytes().enumerate() {
        match byte {
            b'/' => colon = None,
            b':' if colon.is_none() => colon = Some(at),
            b'@' => {
                end = at;
                break;
            }
            _ => {}
        }
    }
    match colon {
        Some(colon) => (&image[..colon], Some(&image[colon + 1..end])),
        None => (&image[..end], None),
    }
}

/// The name of an image with the registry that it comes from: `docker.io/library/nginx`.
pub fn full_name(image: &str) -> String {
    let name = repository(image);
    match name.split_once('/') {
        Some((host, _)) if host.contains(['.', ':']) || host == "localhost" => name.to_owned(),
        Some(_) => format!("docker.io/{name}"),
        None => format!("docker.io/library/{name}"),
    }
}

/// The tag of an image, as written.
pub fn tag(image: &str) -> Option<&str> {
    name_and_tag(image).1
}
