//! End-of-life dates of image versions.

use std::collections::BTreeMap;
use std::sync::OnceLock;

use serde::Deserialize;

use crate::image::product::public_name;
use crate::image::{parse_tag_version, tag};
use crate::value::day::Day;

/// The contents of `end_of_life.toml`.
#[derive(Debug, Deserialize)]
struct Table {
    /// The date on which the table was checked against its sources.
    checked: Day,
    product: Vec<Product>,
}

#[derive(Debug, Deserialize)]
struct Product {
    images: Vec<String>,
    /// The URL of the page that lists the dates.
    #[cfg_attr(not(test), expect(dead_code, reason = "for those who look after the table"))]
    source: String,
    /// The last day of support by version, as in `2026-11-12`.
    ends: BTreeMap<String, String>,
}

fn table() -> &'static Table {
    static TABLE: OnceLock<Table> = OnceLock::new();
    TABLE.get_or_init(|| {
        // A test ensures that the file parses, so the fallback is never used.
        let none = Table { checked: Day::at(std::time::Duration::ZERO), product: Vec::new() };
        toml::from_str(include_str!("end_of_life.toml")).unwrap_or(none)
    })
}

/// Returns the date on which the end-of-life table was last checked.
pub fn checked() -> Day {
    table().checked
}

/// Returns the last day of support for the version in the image's tag, if it is before `today`.
/// `today` defaults to the date on which the table was checked.
pub fn ended_by(image: &str, today: Option<Day>) -> Option<&'static str> {
    let name = public_name(image);
    let found = parse_tag_version(tag(image)?);
    let product =
        table().product.iter().find(|product| product.images.iter().any(|known| known == name))?;
    // The most specific matching version wins.
    let fits = |row: &str| {
        Some(parse_tag_version(row)).filter(|it| found.starts_with(it)).map(|it| it.len())
    };
    let rows = product.ends.iter().filter_map(|(row, day)| Some((fits(row)?, day.as_str())));
    let (_, day) = rows.max_by_key(|(length, _)| *length)?;
    (*day < *today.unwrap_or(table().checked).to_string()).then_some(day)
}

/// Returns the versions of an image that are still supported on `today`, the one with the longest support first.
/// Empty if the image is not in the table.
pub(super) fn supported(name: &str, today: Option<Day>) -> Vec<&'static str> {
    let product =
        table().product.iter().find(|product| product.images.iter().any(|known| known == name));
    let today = today.unwrap_or(table().checked).to_string();
    let rows = product.into_iter().flat_map(|it| &it.ends);
    let mut found: Vec<_> = rows.filter(|(_, end)| **end >= today).collect();
    found.sort_by_key(|&(release, end)| std::cmp::Reverse((end, parse_tag_version(release))));
    found.into_iter().map(|(release, _)| release.as_str()).collect()
}

/// Returns the major number of each version of an image. Empty if the image is not in the table.
pub(super) fn majors(name: &str) -> Vec<u32> {
    let products =
        table().product.iter().filter(|product| product.images.iter().any(|known| known == name));
    products
        .flat_map(|it| it.ends.keys())
        .filter_map(|it| parse_tag_version(it).first().copied())
        .collect()
}

/// Returns the names of all images in the table.
pub(super) fn images() -> impl Iterator<Item = &'static str> {
    table().product.iter().flat_map(|it| &it.images).map(String::as_str)
}

#[cfg(test)]
mod tests {
    use super::{Table, ended_by, table};
    use crate::value::day::Day;

    #[test]
    fn reports_versions_past_their_end_of_life() {
        toml::from_str::<Table>(include_str!("end_of_life.toml")).expect("the table can be read");
        let on = |image: &str, today: &str| ended_by(image, Some(today.parse().expect("a day")));
        let today = "2026-12-01";
        for (image, day) in [
            ("postgres:11.22-alpine", "2023-11-09"),
            ("postgres:14", "2026-11-12"),
            ("docker.io/library/ubuntu:18.04", "2023-05-31"),
            ("python:3.10-slim", "2026-10-01"),
            ("debian:11", "2026-08-31"),
            ("mariadb:10.6", "2026-07-06"),
            ("node:20-alpine", "2026-04-30"),
            ("traefik:v2.11", "2026-02-01"),
            ("php:8.1-fpm", "2025-12-31"),
            ("redis:7.0", "2024-07-29"),
            ("alpine:3.19.1", "2025-11-01"),
            ("rabbitmq:3-management", "2024-09-30"),
        ] {
            assert_eq!(on(image, today), Some(day), "{image}");
        }
        // Supported versions, and floating tags that follow one, have not ended.
        for image in ["postgres:17", "postgres", "postgres:115", "redis:7", "alpine:3", "python:3"]
        {
            assert_eq!(on(image, today), None, "{image}");
        }
        // A version is still supported on its last day.
        assert_eq!(on("postgres:14", "2026-11-12"), None);
        assert_eq!(on("postgres:14", "2026-11-13"), Some("2026-11-12"));
    }

    #[test]
    fn every_product_has_a_source_and_valid_dates() {
        for it in &table().product {
            assert!(it.source.starts_with("https://") && !it.ends.is_empty(), "{it:?}");
            assert!(it.ends.values().all(|it| it.parse::<Day>().is_ok()), "{it:?}");
        }
    }
}
