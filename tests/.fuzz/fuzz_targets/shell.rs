//! Fuzzes the shell script parser, and the translation of PowerShell and batch files.

#![no_main]

mod repository;

libfuzzer_sys::fuzz_target!(|script: &str| {
    for name in ["deploy.sh", "deploy.ps1", "deploy.bat"] {
        repository::search(name, script);
    }
});
