//! The prefix that Docker adds to the names of a stack's services, networks and other objects.

/// The name of a stack, used as a prefix: the key `web` in the stack `shop` is named `shop_web`.
#[derive(Clone, Copy, Debug)]
pub struct Namespace<'a>(pub &'a str);

impl Namespace<'_> {
    /// Returns the name in the swarm for a key in the stack file.
    pub fn qualify(self, key: &str) -> String {
        format!("{}_{key}", self.0)
    }

    /// Returns the key for a name in the swarm, or `None` if the name lacks the prefix.
    pub fn key_of(self, name: &str) -> Option<&str> {
        name.strip_prefix(self.0)?.strip_prefix('_')
    }

    /// Like [`Self::key_of`], but for a hostname, in which case does not matter.
    pub fn key_of_host(self, host: &str) -> Option<&str> {
        let (start, rest) = host.split_at_checked(self.0.len())?;
        if start.eq_ignore_ascii_case(self.0) { rest.strip_prefix('_') } else { None }
    }

    /// Removes the prefix from a name, if it has one.
    pub fn strip(self, name: &str) -> &str {
        self.key_of(name).unwrap_or(name)
    }

    /// Whether a name has the prefix. The object may still belong to another stack: `shop_eu_web`
    /// has the prefixes of both `shop` and `shop_eu`.
    pub fn is_prefix_of(self, name: &str) -> bool {
        self.key_of(name).is_some()
    }
}

#[cfg(test)]
mod tests {
    use super::Namespace;

    const SHOP: Namespace = Namespace("shop");

    #[test]
    fn adds_and_removes_the_prefix_once() {
        assert_eq!(SHOP.qualify("shop_web"), "shop_shop_web");
        assert_eq!(SHOP.key_of("shop_shop_web"), Some("shop_web"));
        assert_eq!(SHOP.key_of("shop_"), Some(""));
        assert_eq!(Namespace("").qualify("web"), "_web");
    }

    #[test]
    fn leaves_other_names_alone() {
        for name in ["", "shop", "shop-web", "shopping_web", "Shop_web"] {
            assert!(!SHOP.is_prefix_of(name), "{name}");
            assert_eq!(SHOP.strip(name), name);
        }
    }

    #[test]
    fn ignores_case_in_hostnames() {
        assert_eq!(SHOP.key_of_host("SHOP_Web"), Some("Web"));
        assert_eq!(SHOP.key_of_host("shoé_web"), None);
    }
}
