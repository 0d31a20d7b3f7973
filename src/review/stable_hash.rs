//! The hash behind the fingerprints of findings, and the fingerprint of a conflict between stacks.

use swarm_plan_lint::behavior::subject::FindingSubject;
use swarm_plan_lint::rules::framework::finding::Finding;

/// Returns the fingerprint of a finding's conflict between stacks, which is the same on each side.
pub(crate) fn conflict_fingerprint(finding: &Finding) -> Option<String> {
    finding.conflict().map(|it| of_conflict(finding.rule, it))
}

/// Returns the fingerprint of a conflict between stacks.
pub(crate) fn of_conflict(rule: &str, conflict: &FindingSubject) -> String {
    let mut hash = Hash::new();
    hash.add(rule);
    if let FindingSubject::Shared { claim, stacks } = conflict {
        std::iter::once(claim).chain(stacks).for_each(|it| hash.add(it));
    }
    format!("{:032x}", hash.value)
}

/// A 128-bit FNV-1a hash, which is stable across machines and versions.
pub(crate) struct Hash {
    pub value: u128,
}

impl Hash {
    const START: u128 = 0x6c62_272e_07bb_0142_62b8_2175_6295_c58d;
    const PRIME: u128 = 0x0000_0000_0100_0000_0000_0000_0000_013b;

    pub(crate) fn new() -> Self {
        Self { value: Self::START }
    }

    /// Hashes a string followed by a terminator.
    pub(crate) fn add(&mut self, text: &str) {
        for byte in text.bytes().chain([0xff]) {
            self.value = (self.value ^ u128::from(byte)).wrapping_mul(Self::PRIME);
        }
    }
}

#[cfg(test)]
mod tests {
    use super::Hash;

    #[test]
    fn hash_matches_the_fnv_test_vector() {
        let mut hash = Hash::new();
        for byte in *b"foobar" {
            hash.value = (hash.value ^ u128::from(byte)).wrapping_mul(Hash::PRIME);
        }
        assert_eq!(hash.value, 0x343e_1662_793c_64bf_6f0d_3597_ba44_6f18);
    }
}
