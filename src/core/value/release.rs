//! The Docker versions whose clients behave differently.

use std::fmt;
use std::str::FromStr;

/// A major version of the Docker client. Its behavior is modeled on the release given for each
/// variant.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Release {
    /// Docker 28.2.2. Older versions behave almost the same.
    V28,
    /// Docker 29.7.
    #[default]
    V29,
}

impl Release {
    /// All supported releases, oldest first.
    pub const ALL: [Self; 2] = [Self::V28, Self::V29];

    /// Returns the major version, such as `28`.
    pub fn as_str(self) -> &'static str {
        match self {
            Self::V28 => "28",
            Self::V29 => "29",
        }
    }

    /// Returns the supported release that is closest to a version such as `27.5.1`, or `None` if
    /// the version is invalid.
    pub fn of_version(version: &str) -> Option<Self> {
        let Version(major, ..) = Version::read(version)?;
        Some(Self::of_major(major))
    }

    pub(super) fn of_major(major: u32) -> Self {
        if major <= 28 { Self::V28 } else { Self::V29 }
    }
}

impl fmt::Display for Release {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(self.as_str())
    }
}

/// The version of an Engine.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct Version(pub u32, pub u32, pub u32);

impl Version {
    /// Parses a version such as `28.2.2` or `20.10.24+dfsg1`. Missing components are 0.
    pub fn read(text: &str) -> Option<Self> {
        let digits = text.trim_start_matches('v').split(['-', '+', '~', ' ']).next()?;
        let mut parts = digits.split('.').map(|it| it.parse().ok());
        let mut next = || parts.next().unwrap_or(Some(0));
        Some(Self(next()?, next()?, next()?))
    }
}

impl fmt::Display for Version {
    /// Omits trailing zero components.
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match *self {
            Self(major, 0, 0) => write!(f, "{major}"),
            Self(major, minor, 0) => write!(f, "{major}.{minor}"),
            Self(major, minor, patch) => write!(f, "{major}.{minor}.{patch}"),
        }
    }
}

/// The error for an unsupported release.
#[derive(Clone, Copy, Debug, PartialEq, Eq, thiserror::Error)]
#[error("is 28 or 29")]
pub struct UnknownRelease;

impl FromStr for Release {
    type Err = UnknownRelease;

    /// Parses `28` or `29`, and ignores everything after the first dot.
    fn from_str(text: &str) -> Result<Self, UnknownRelease> {
        let major = text.split('.').next().unwrap_or_default();
        Self::ALL.into_iter().find(|it| it.as_str() == major).ok_or(UnknownRelease)
    }
}

#[cfg(test)]
mod tests {
    use super::{Release, Version};

    #[test]
    fn versions_are_compared_by_their_numbers() {
        let read = |text| Version::read(text).expect("a version");
        assert!(read("20.10.24+dfsg1") < read("28.2.2") && read("28.2.2") < read("28.3"));
        assert_eq!(read("28.3").to_string(), "28.3");
        assert_eq!(Version::read("dev"), None);
    }

    #[test]
    fn a_version_behaves_as_the_nearest_release_that_is_known() {
        for (version, release) in [
            ("28.2.2", Some(Release::V28)),
            ("v29.7.2-16-g28f756087e", Some(Release::V29)),
            ("20.10.24+dfsg1", Some(Release::V28)),
            ("31", Some(Release::V29)),
            ("dev", None),
            ("", None),
        ] {
            assert_eq!(Release::of_version(version), release, "{version}");
        }
    }

    #[test]
    fn releases_are_parsed_from_the_major_version() {
        assert_eq!("28".parse(), Ok(Release::V28));
        assert_eq!("29.1".parse(), Ok(Release::V29));
        assert!("27".parse::<Release>().is_err() && "x".parse::<Release>().is_err());
    }
}
