//! The IDs that payment services and clouds give their objects. They look random, but grant no access.

use crate::secret::name::has_only_keywords;
use crate::secret::segments::segments;

/// Words for credentials that can also describe a plan or a network.
const ADJECTIVES: [&str; 2] = ["basic", "private"];

/// Words for credentials that can also be a part of a product's name, such as a day pass or a pack of tokens.
const GOODS: [&str; 5] = ["basic", "pass", "private", "token", "tokens"];

/// The prefixes of the IDs that payment providers such as Stripe and Paddle give to products, prices and plans.
const OF_PRODUCTS: [&str; 6] = ["P-", "plan_", "pri_", "price_", "pro_", "prod_"];

/// The prefixes of AWS's IDs for networks and machines. 8 or 17 hexadecimal digits follow them.
const OF_AWS: [&str; 11] =
    ["acl-", "ami-", "eni-", "i-", "igw-", "nat-", "rtb-", "sg-", "subnet-", "vpc-", "vpce-"];

/// Whether a value only lists such IDs, under a name such as `PRIVATE_SUBNETS` or `STRIPE_PRICE_DAY_PASS`.
///
/// Under any other name, a value with one of these prefixes can be a key, as in `MAPS_KEY: prod_Rw6kPd29xMnb`.
pub(super) fn is_public_id(name: &str, value: &str) -> bool {
    let mut ids = value.split(',').map(str::trim);
    ids.clone().all(has_shape)
        && (has_only_keywords(name, &ADJECTIVES)
            || (has_only_keywords(name, &GOODS) && ids.all(|it| is_announced(it, name))))
}

/// Whether an `id` has the length of a generated one, and the `name` says what its prefix says, or names its provider.
fn is_announced(id: &str, name: &str) -> bool {
    /// The length of Stripe's shortest IDs, without the prefix.
    const SHORTEST: usize = 14;

    let Some((prefix, rest)) = id.split_once(['_', '-']) else { return false };
    let words: &[&str] = match prefix {
        "price" | "pri" => &["price", "prices", "plan", "stripe", "paddle"],
        "plan" | "P" => &["plan", "plans", "price", "stripe", "paypal"],
        // These also start the keys of a production system.
        "prod" | "pro" => &["stripe", "paddle"],
        _ => &[],
    };
    rest.len() >= SHORTEST && segments(name).iter().any(|it| words.contains(&it))
}

fn has_shape(id: &str) -> bool {
    let after = |prefixes: &[&str]| prefixes.iter().find_map(|it| id.strip_prefix(it));
    let is_in_name = |byte: u8| byte.is_ascii_alphanumeric() || byte == b'_';
    let is_hex = |byte: u8| byte.is_ascii_hexdigit();

    after(&OF_PRODUCTS).is_some_and(|it| it.len() <= 26 && it.bytes().all(is_in_name))
        || after(&OF_AWS).is_some_and(|it| it.len() <= 17 && it.bytes().all(is_hex))
}
