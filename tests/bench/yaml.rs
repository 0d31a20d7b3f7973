//! `cargo bench --bench yaml`: parses inputs that would take quadratic time in a naive parser. The throughput should
//! be about the same for both sizes of an input.

mod mode;

use divan::Bencher;
use divan::counter::BytesCount;
use swarm_plan_core::source::SourceId;
use swarm_plan_core::yaml;

use crate::mode::sized;

fn main() {
    divan::main();
}

/// Each input is a prefix, a part that repeats, and a suffix. `%d` stands for the number of the repetition.
const INPUTS: [[&str; 3]; 13] = [
    ["", "key%d: 1\n", ""],
    ["", "key: %d\n", ""],
    ["", "a: b: %d\n", ""],
    ["", "\ta: %d\n", ""],
    ["", "a: \"b\n", ""],
    ["", "# %d\n", ""],
    ["", "a%d: *nowhere\n", ""],
    ["", "- &a%d {<<: *a0}\n", ""],
    ["a: ", "word ", "\n"],
    ["a: [", "\"item\", ", "]\n"],
    ["a: ", "\n\n\n\n\n\n\n\n\n\n", ""],
    ["a: |\n", "  x\n\n", ""],
    ["a: ", "kkkkkkkkkk", ": b"],
];

#[divan::bench(consts = [20_000, 100_000], args = INPUTS, sample_count = 3)]
fn parse<const COUNT: usize>(bencher: Bencher, input: [&str; 3]) {
    let [prefix, part, suffix] = input;
    let count = sized(COUNT, COUNT / 100);
    let parts: String = (0..count).map(|at| part.replace("%d", &at.to_string())).collect();
    let text = [prefix, &parts, suffix].concat();

    bencher.counter(BytesCount::of_str(&text)).bench(|| {
        let document = yaml::parse(SourceId::default(), &text);
        assert!(document.errors.len() < count + count / 4);
    });
}
