//! The programs that an image lacks, according to the table of programs.

use crate::image::recognize_image;

/// Returns which of `curl`, `wget` and `sh` an image is known not to have.
pub fn absent_programs(image: &str) -> Vec<&'static str> {
    // An unknown part of the tag may name a variant that has them.
    if image.contains('$') {
        return Vec::new();
    }

    let known = recognize_image(image);
    ["curl", "wget", "sh"]
        .into_iter()
        .filter(|tool| known.is_some_and(|it| it.lacks(tool)))
        .collect()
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
