//! The programs that common base images lack.
//!
//! Checked on 2026-12-26 against the Dockerfiles in `docker-library/{golang,php,python,ruby}`,
//! `nodejs/docker-node`, `nginx/docker-nginx` and `dotnet/dotnet-docker`, and the list of contents in
//! `GoogleContainerTools/distroless`. Those Dockerfiles have to install both programs on Debian and Ubuntu.

use crate::image::{known, tag, upstream, version};

const BOTH: &[&str] = &["curl", "wget"];

/// Returns which of `curl` and `wget` an image is known not to have.
pub fn absent_programs(image: &str) -> Vec<&'static str> {
    // An unknown part of the tag may name a variant that has them.
    if image.contains('$') {
        return Vec::new();
    }
    let tag = tag(image).unwrap_or_default();
    let (is_alpine, is_slim) = (tag.contains("alpine"), tag.contains("slim"));
    let is_since = |first: u32| version(tag).first().is_none_or(|it| *it >= first);
    let absent: &[&str] = match upstream(image) {
        "busybox" => &["curl"],
        "golang" | "node" | "python" | "ruby" if is_alpine => &["curl"],
        "nginx" if is_alpine && is_slim => &["curl"],
        // A digest without a tag can be any variant.
        "nginx" | "php" if !is_alpine && (!tag.is_empty() || !image.contains('@')) => &["wget"],
        "debian" | "scratch" | "ubuntu" => BOTH,
        "python" | "ruby" if is_slim => BOTH,
        // Until January 2020, the slim images kept both.
        "node" if is_slim && is_since(14) => BOTH,
        "mcr.microsoft.com/dotnet/aspnet"
        | "mcr.microsoft.com/dotnet/runtime"
        | "mcr.microsoft.com/dotnet/runtime-deps"
            if is_since(8) && !tag.is_empty() =>
        {
            let is_other = ["azurelinux", "mariner", "server"].iter().any(|it| tag.contains(it));
            match (is_other, is_alpine) {
                (true, _) => &[],
                (_, true) => &["curl"],
                _ => BOTH,
            }
        }
        name if name.starts_with("gcr.io/distroless/") => {
            if tag.contains("debug") {
                &["curl"]
            } else {
                BOTH
            }
        }
        _ => {
            let lacks = |program: &&str| known(image).is_some_and(|it| it.lacks(program));
            return BOTH.iter().copied().filter(lacks).collect();
        }
    };
    absent.to_vec()
}

#[cfg(test)]
mod tests {
    use super::absent_programs;

    #[test]
    fn the_variant_decides() {
        for (image, absent) in [
            ("python:3.13-slim", "curl wget"),
            ("python:3.13", ""),
            ("python:${VARIANT}", ""),
            ("node:22-alpine", "curl"),
            ("node:10-slim", ""),
            ("nginx:1.27", "wget"),
            ("nginx:1.27-alpine", ""),
            ("alpine:3.22", "curl"),
            ("mcr.microsoft.com/dotnet/aspnet:9.0", "curl wget"),
            ("mcr.microsoft.com/dotnet/aspnet:3.1", ""),
            ("gcr.io/distroless/static:debug", "curl"),
            ("cache.example.org/hub/library/debian:13", "curl wget"),
            ("registry.example.org/debian:13", ""),
            ("registry.example.org/postgres:17", ""),
        ] {
            assert_eq!(absent_programs(image).join(" "), absent, "{image}");
        }
    }
}
