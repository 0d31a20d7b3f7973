//! No advice names a release that its table does not know. A user who followed it would get milder findings.

use std::path::Path;

use regex::Regex;
use swarm_plan_core::image::{parse_tag_version, program_for_image};
use swarm_plan_core::value::release::Version;
use swarm_plan_lint::rules::shared::engines;

use crate::rules::checked_cases;
use crate::support::{files, read, root};

/// The name of each program in messages, and its image.
const PROGRAMS: [(&str, &str); 9] = [
    ("Elasticsearch", "elasticsearch"),
    ("MongoDB", "mongo"),
    ("MySQL", "mysql"),
    ("Nextcloud", "nextcloud"),
    ("PostgreSQL", "postgres"),
    ("Redis", "redis"),
    ("Solr", "solr"),
    ("Traefik", "traefik"),
    ("Valkey", "valkey/valkey"),
];

/// A pattern that captures a version of one program, and the last release of its table.
struct KnownReleases {
    pattern: Regex,
    last_read: [u32; 3],
}

fn tables() -> Vec<KnownReleases> {
    // As in "Docker 29.8", "update Docker on the managers to 28.3" and `traefik:v3.7`. With Unicode word boundaries,
    // the search takes many times longer in each file that is not ASCII.
    let table = |title: &str, image: &str, last_read| {
        let pattern =
            format!(r"(?-u)\b(?:{title}(?: [a-z ]*\bto)? |{image}:v?)(\d+(?:\.\d+)+|\d\d?\b)");
        KnownReleases { pattern: Regex::new(&pattern).unwrap(), last_read }
    };
    let of_images = PROGRAMS.map(|(title, image)| {
        table(title, image, program_for_image(image).unwrap().last_read.unwrap().0)
    });
    let Version(major, minor, patch) = engines::NEWEST;
    of_images.into_iter().chain([table("Docker", "docker", [major, minor, patch])]).collect()
}

/// Returns the parts of a `text` that name a release beyond its table.
fn later_releases<'a>(text: &'a str, tables: &[KnownReleases]) -> Vec<&'a str> {
    let mut found = Vec::new();
    for table in tables {
        let named = table.pattern.captures_iter(text);
        let later = named.filter(|it| parse_tag_version(&it[1])[..] > table.last_read[..]);
        found.extend(later.map(|it| it.get(0).unwrap().as_str()));
    }
    found
}

/// Returns a file without its tests, which need releases that don't exist yet.
fn without_tests(file: &Path) -> String {
    read(file).split("#[cfg(test)]\nmod").next().unwrap().to_owned()
}

#[test]
#[ignore = "slow; the gate runs it"]
fn slow_no_help_recommends_a_release_beyond_its_table() {
    let tables = tables();
    let example = "update Docker on the node to 98.1, or run Traefik 2.11 or `redis:97`";
    assert_eq!(later_releases(example, &tables), ["redis:97", "Docker on the node to 98.1"]);

    // The source has the helps that no example shows, and the findings have those that are put together.
    let mut sources = files("src");
    sources.retain(|it| it.extension().is_some_and(|kind| kind == "rs" || kind == "toml"));
    sources.retain(|it| !it.ends_with("tests.rs"));
    for file in sources {
        let text = without_tests(&file);
        let later = later_releases(&text, &tables);
        assert!(later.is_empty(), "{}: {later:?}", file.strip_prefix(root()).unwrap().display());
    }
    for finding in checked_cases().flat_map(|(_, found)| found) {
        let help = finding.help_text().unwrap_or_default();
        let later = later_releases(&help, &tables);
        assert!(later.is_empty(), "{}: {later:?}", finding.rule);
    }
}
