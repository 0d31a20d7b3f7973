//! End-to-end tests that run the language server and talk to it over LSP.

mod actions;
mod agreement;
pub mod client;
mod corrections;
mod findings;
mod fuzz;
mod hosts;
mod inventory_and_settings;
mod layout;
mod lens;
mod lifecycle;
mod names;
mod rename;
mod traefik;
mod typing;
mod value_completion;
mod workspace;

pub use client::{Client, Repository};

/// Starts a client with one open stack file. Returns the directory, the client and the file's URI.
fn editor(text: &str) -> (Repository, Client, String) {
    let folder = Repository::with(&[]);
    let mut client = Client::in_folder(&folder);
    let uri = folder.uri("stack.yml");
    client.open(&uri, text);
    (folder, client, uri)
}
