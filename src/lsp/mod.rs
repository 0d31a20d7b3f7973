//! The language server. One loop applies what the client says in the order in which it was said;
//! a worker checks stacks meanwhile. The texts of open editors count, not those of the disk, and
//! everything that is found comes from the same [`crate::analysis::analyze`] as on the command
//! line.

mod actions;
mod baseline;
mod capabilities;
mod check;
mod client;
mod complete;
mod convert;
mod diagnostics;
mod edits;
mod files;
mod flow;
mod format;
mod hints;
mod hover;
mod navigate;
mod outline;
mod place;
mod placement;
mod preview;
mod preview_requests;
mod project;
mod publish;
mod pull;
mod requests;
mod schema;
mod server;
mod symbols;
mod sync;
mod target;
mod tokens;
mod toml;
mod transport;
mod trees;
mod typing;
mod variables;
mod worker;
mod workspace_diagnostics;

use std::collections::VecDeque;
use std::io::{self, BufRead, Write};
use std::path::PathBuf;
use std::sync::mpsc::{self, Receiver, RecvTimeoutError, Sender};
use std::thread;
use std::time::Instant;

use lsp_server::Message;

use crate::lsp::server::Server;
use crate::lsp::transport::Incoming;
use crate::lsp::worker::{Checked, PreviewResult};
use crate::stack::environment::Environment;
use crate::yaml;

/// What the server is started with.
#[derive(Clone, Debug, Default)]
pub struct Options {
    /// The settings, in place of the nearest `swarm-plan.toml`: absolute.
    pub settings: Option<PathBuf>,
    /// The variables that Docker would see.
    pub environment: Environment,
    /// The folder of texts that are in no file.
    pub folder: PathBuf,
}

/// How the client took its leave.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Ending {
    /// With `shutdown` and `exit`.
    Orderly,
    /// Without.
    Abrupt,
}

/// What happens to the server.
enum Event {
    Incoming(Incoming),
    Checked(Box<Checked>),
    /// It is known what a deploy of a stack would do.
    PreviewReady(Box<PreviewResult>),
    /// The running swarm is another one than before.
    SwarmChanged,
    /// The client is gone.
    Gone,
}

/// Serves a client until it leaves.
pub fn serve(
    mut input: impl BufRead + Send + 'static,
    output: impl Write + 'static,
    options: Options,
) -> Ending {
    let (send, receive) = mpsc::channel();
    let reader = send.clone();
    thread::spawn(move || {
        while let Ok(Some(it)) = transport::read(&mut input) {
            if reader.send(Event::Incoming(it)).is_err() {
                return;
            }
        }
        // Nobody listens any more if this fails.
        let _ = reader.send(Event::Gone);
    });
    // A client that is gone is noticed when it is told something.
    yaml::usually(|| run(output, options, &send, &receive)).unwrap_or(Ending::Abrupt)
}

fn run(
    output: impl Write + 'static,
    options: Options,
    send: &Sender<Event>,
    receive: &Receiver<Event>,
) -> io::Result<Ending> {
    let worker = worker::start(send.clone());
    let mut server = Server::new(output, options, worker);
    let mut queue = VecDeque::new();
    loop {
        let Some(event) = next(receive, server.deadline()) else {
            server.idle()?;
            continue;
        };
        queue.push_back(event);
        loop {
            // What is cancelled is known before it is begun.
            for event in receive.try_iter() {
                match &event {
                    Event::Incoming(Incoming::Message(Message::Notification(it)))
                        if it.method == "$/cancelRequest" =>
                    {
                        server.cancel(it, &mut queue)?;
                    }
                    _ => queue.push_back(event),
                }
            }
            let Some(event) = queue.pop_front() else { break };
            match event {
                Event::Incoming(it) => {
                    if let Some(ending) = server.incoming(it)? {
                        return Ok(ending);
                    }
                }
                Event::Checked(it) => server.checked(*it)?,
                Event::PreviewReady(it) => server.handle_preview_result(*it)?,
                Event::SwarmChanged => server.refresh_hints()?,
                Event::Gone => return Ok(Ending::Abrupt),
            }
        }
    }
}

/// The next event; none where the time has come to check.
fn next(receive: &Receiver<Event>, deadline: Option<Instant>) -> Option<Event> {
    let Some(deadline) = deadline else { return Some(receive.recv().unwrap_or(Event::Gone)) };
    match receive.recv_timeout(deadline.saturating_duration_since(Instant::now())) {
        Ok(event) => Some(event),
        Err(RecvTimeoutError::Timeout) => None,
        Err(RecvTimeoutError::Disconnected) => Some(Event::Gone),
    }
}
