//! Keys that manuals print as examples, and that open nothing.

/// The starts of such keys.
const EXAMPLES: [&str; 7] = [
    // The sample configuration of ClickHouse, and test vectors of AES.
    "00112233445566778899aabbccddeeff",
    "ffeeddccbbaa99887766554433221100",
    "000102030405060708090a0b0c0d0e0f",
    // The emulators of Azure Storage and Cosmos DB.
    "Eby8vdM02xNOcqFlqUwJ",
    "C2y6yDjf5/R+ob0N8A7C",
    // The test keys of reCAPTCHA and Turnstile.
    "6LeIxAcTAAAAA",
    "1x00000000000000000000",
];

/// Whether a value is the example key of a manual. Those of AWS say so at their end.
pub(super) fn is_example_key(value: &str) -> bool {
    EXAMPLES.iter().any(|it| value.starts_with(it))
        || value.len() >= 20 && (value.ends_with("EXAMPLE") || value.ends_with("EXAMPLEKEY"))
}
