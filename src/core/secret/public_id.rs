//! The IDs that payment services and clouds give their objects. They look random, but grant no access.

use crate::secret::name::is_only_adjective;

/// The prefixes of the IDs that payment providers such as Stripe and Paddle give to products, prices and plans.
const OF_PRODUCTS: [&str; 6] = ["P-", "plan_", "pri_", "price_", "pro_", "prod_"];

/// The prefixes of AWS's IDs for networks and machines. 8 or 17 hexadecimal digits follow them.
const OF_AWS: [&str; 11] =
    ["acl-", "ami-", "eni-", "i-", "igw-", "nat-", "rtb-", "sg-", "subnet-", "vpc-", "vpce-"];

/// Whether a value only lists such IDs, under a name such as `PRICE_BASIC_MONTHLY` or `PRIVATE_SUBNETS`.
///
/// Under any other name, a value with one of these prefixes can be a key, as in `MAPS_KEY: prod_Rw6kPd29xMnb`.
pub(super) fn is_public_id(name: &str, value: &str) -> bool {
    value.split(',').all(|it| has_shape(it.trim())) && is_only_adjective(name)
}

fn has_shape(id: &str) -> bool {
    let after = |prefixes: &[&str]| prefixes.iter().find_map(|it| id.strip_prefix(it));
    let is_in_name = |byte: u8| byte.is_ascii_alphanumeric() || byte == b'_';
    let is_hex = |byte: u8| byte.is_ascii_hexdigit();

    after(&OF_PRODUCTS).is_some_and(|it| it.len() <= 26 && it.bytes().all(is_in_name))
        || after(&OF_AWS).is_some_and(|it| it.len() <= 17 && it.bytes().all(is_hex))
}
