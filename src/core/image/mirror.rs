//! Recognizes public images in other registries. Checked on 2026-12-26 against the table of products.

use crate::image::{end_of_life, image_repository_name, parse_tag_version};

/// The parts of a path behind which a cache has the names of Docker Hub.
const HUB_PREFIXES: &[&str] = &[
    "/library/",
    "/docker.io/",
    "/docker-hub/",
    "/dockerhub/",
    "/dependency_proxy/containers/",
    "/registry-1.docker.io/",
];

/// The namespaces of Docker Hub that have the official images for one architecture.
const ARCHITECTURES: &[&str] = &[
    "amd64", "arm32v5", "arm32v6", "arm32v7", "arm64v8", "i386", "mips64le", "ppc64le", "riscv64",
    "s390x", "winamd64",
];

/// Registries and namespaces whose owners publish their own builds under the usual names.
const PUBLISHERS: &[&str] = &[
    "bitnami",
    "bitnamilegacy",
    "cgr.dev",
    "chainguard",
    "dhi.io",
    "ghcr.io",
    "linuxserver",
    "mcr.microsoft.com",
    "public.ecr.aws",
    "quay.io",
    "supabase",
    "ubuntu",
];

/// Like [`image_repository_name`], but also removes the address of a cache of Docker Hub,
/// such as `registry.example.org/hub/library/`, and the namespace of an architecture, such as `arm64v8/`.
pub fn upstream(image: &str) -> &str {
    let name = without_cache(image_repository_name(image));
    match name.split_once('/') {
        Some((namespace, rest)) if ARCHITECTURES.contains(&namespace) => rest,
        _ => name,
    }
}

fn without_cache(name: &str) -> &str {
    if !has_host(name) {
        return name;
    }
    let mut ends = name.rmatch_indices('/').map(|(at, _)| &name[at..]);
    ends.find_map(|end| HUB_PREFIXES.iter().find_map(|it| end.strip_prefix(it))).unwrap_or(name)
}

/// Returns the ends of a repository in a private registry, longest first. Each may be the name of the
/// public image that was copied there.
pub(super) fn possible_originals(name: &str) -> impl Iterator<Item = &str> {
    let is_published = name.split('/').any(|it| PUBLISHERS.contains(&it));
    let searched = if has_host(name) { name } else { "" };
    let ends = searched.match_indices('/').map(|(at, _)| &name[at + 1..]);
    ends.filter(move |it| it.contains('/') || !is_published)
}

/// Whether a tag names a version of an official image, and not one of somebody's own build. `None` if the
/// versions of the image are not known.
pub(super) fn is_release(name: &str, tag: Option<&str>) -> Option<bool> {
    let Some(major) = tag.and_then(|it| parse_tag_version(it).first().copied()) else {
        return Some(false);
    };
    let majors = end_of_life::majors(name);
    // The table can lack the newest release.
    Some((*majors.iter().min()?..=majors.iter().max()? + 1).contains(&major))
}

fn has_host(name: &str) -> bool {
    name.split_once('/').is_some_and(|(host, _)| host.contains(['.', ':']) || host == "localhost")
}
