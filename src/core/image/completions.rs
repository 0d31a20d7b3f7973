//! Completion candidates: image names, versions and variables.

use crate::image::product::Kind;
use crate::image::{end_of_life, newest, program_for_image, table};
use crate::value::day::Day;

/// Returns the names of known images, with databases and other common services first.
pub fn names() -> Vec<&'static str> {
    let mut products: Vec<_> = table::all().map(|it| it.product).collect();
    products.sort_by_key(|it| it.kind == Kind::Other);
    let first = products.into_iter().filter_map(|it| it.names.first().copied());
    let mut found: Vec<&str> = first.collect();
    found.extend(end_of_life::images().filter(|it| !it.contains('/')));
    let mut seen = std::collections::BTreeSet::new();
    found.retain(|it| !it.ends_with('*') && seen.insert(*it));
    found
}

/// Returns the versions of an image that are supported on `today`, the one with the longest support first.
pub fn versions(name: &str, today: Option<Day>) -> Vec<String> {
    let known = end_of_life::supported(name, today);
    if known.is_empty() {
        return newest(name).into_iter().map(|it| it.to_string()).collect();
    }
    known.into_iter().map(str::to_owned).collect()
}

/// The variables that an image reads, as its page on Docker Hub describes them.
pub fn variables(image: &str) -> impl Iterator<Item = &'static str> {
    program_for_image(image).into_iter().flat_map(|it| &it.variables).map(String::as_str)
}

#[cfg(test)]
mod tests {
    use super::{names, variables, versions};
    use crate::image::traefik_options;

    #[test]
    fn tables_are_read() {
        assert!(names().contains(&"postgres") && names().contains(&"traefik"));
        assert_eq!(versions("postgres", None).first().map(String::as_str), Some("19"));
        assert_eq!(versions("redis", None).first().map(String::as_str), Some("8.2"));
        assert_eq!(versions("traefik", None), ["3"]);
        assert!(variables("docker.io/library/rabbitmq:4").any(|it| it == "RABBITMQ_DEFAULT_USER"));
        assert_eq!(variables("me/rabbitmq").count(), 0);
        assert!(traefik_options().any(|it| it == "providers.swarm.exposedbydefault"));
        assert!(traefik_options().any(|it| it == "ping"));
    }
}
