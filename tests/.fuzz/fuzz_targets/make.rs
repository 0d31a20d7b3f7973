//! Fuzzes the parsers for Makefiles and justfiles.

#![no_main]

mod repository;

libfuzzer_sys::fuzz_target!(|script: &str| {
    for name in ["Makefile", "justfile"] {
        repository::search(name, script);
    }
});
