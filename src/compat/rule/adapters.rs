//! Gives each check of a built-in rule a function with the released signature.
//!
//! A function pointer cannot capture the check that it stands for. Each adapter is therefore an instance of a generic
//! function, whose parameters are the digits of the check's index in [`CHECKS`].

use crate::compat::rule::Check;
use crate::rules::BUILT_IN;
use crate::rules::framework::rule::Check as PrivateCheck;

/// The checks of all rules in order, followed by empty ones.
static CHECKS: [PrivateCheck; 1000] = {
    let mut checks = [PrivateCheck::Several(&[]); 1000];
    let mut rest = checks.as_mut_slice();
    let mut index = 0;
    while index < BUILT_IN.len() {
        let own = BUILT_IN[index].checks();
        let (filled, after) = rest.split_at_mut(own.len());
        filled.copy_from_slice(own);
        rest = after;
        index += 1;
    }
    checks
};

/// Calls a generic function once with each digit as its last parameter, and returns the results as an array.
macro_rules! for_each_digit {
    ($function:ident $(, $higher:ident)*) => {
        [
            $function::<$($higher,)* 0>(),
            $function::<$($higher,)* 1>(),
            $function::<$($higher,)* 2>(),
            $function::<$($higher,)* 3>(),
            $function::<$($higher,)* 4>(),
            $function::<$($higher,)* 5>(),
            $function::<$($higher,)* 6>(),
            $function::<$($higher,)* 7>(),
            $function::<$($higher,)* 8>(),
            $function::<$($higher,)* 9>(),
        ]
    };
}

static BY_DIGITS: [[[Check; 10]; 10]; 10] = for_each_digit!(hundred_adapters);

/// The adapter for each of the [`CHECKS`].
pub(super) static ADAPTERS: &[Check] = BY_DIGITS.as_flattened().as_flattened();

const fn hundred_adapters<const HUNDREDS: usize>() -> [[Check; 10]; 10] {
    for_each_digit!(ten_adapters, HUNDREDS)
}

const fn ten_adapters<const HUNDREDS: usize, const TENS: usize>() -> [Check; 10] {
    for_each_digit!(adapter, HUNDREDS, TENS)
}

/// Wraps a built-in check in the `Check` type of the released API, whose functions take another collector for their
/// findings.
///
/// That type holds plain function pointers, which cannot capture the private check. So there is one instance of this
/// function for each index in [`CHECKS`], given as three decimal digits.
const fn adapter<const HUNDREDS: usize, const TENS: usize, const ONES: usize>() -> Check {
    // `adapt!` makes a released `Check` of the same kind, whose closure runs the private check and then publishes its
    // findings to the caller's collector. The closure looks the check up again, because it can only become a function
    // pointer if it captures nothing. That lookup has the same index as the `match` below, so the `if let` succeeds.
    macro_rules! adapt {
        ($kind:ident, $($input:ident),+) => {
            Check::$kind(|$($input,)+ found| {
                if let PrivateCheck::$kind(check) = CHECKS[HUNDREDS * 100 + TENS * 10 + ONES] {
                    check($($input,)+ &mut found.inner);
                    found.publish();
                }
            })
        };
    }

    match CHECKS[HUNDREDS * 100 + TENS * 10 + ONES] {
        PrivateCheck::Problem(_) => adapt!(Problem, problem),
        PrivateCheck::Service(_) => adapt!(Service, service, stack),
        PrivateCheck::Exposure(_) => adapt!(Exposure, exposure, stack),
        PrivateCheck::Stack(_) => adapt!(Stack, stack),
        PrivateCheck::Inventory(_) => adapt!(Inventory, problem),
        PrivateCheck::Cluster(_) => adapt!(Cluster, deployment),
        PrivateCheck::Placement(_) => adapt!(Placement, service, deployment),
        PrivateCheck::Change(_) => adapt!(Change, diff, deployment),
        PrivateCheck::Suppression(_) => adapt!(Suppression, directive),
        // The unused entries at the end of `CHECKS` have this kind.
        PrivateCheck::Several(_) => Check::Several(&[]),
    }
}
