//! The language server, which shows the answers of the commands in an editor.
//!
//! A main loop handles the client's messages in order, while a worker thread checks stacks in the
//! background. Open documents take precedence over the files on disk. Diagnostics are the report of
//! `check` for that tree of files.
//!
//! Start at `run`, and then read `server`, which holds the state. An edit arrives in `sync`. `publish` schedules
//! checks for the stacks that `project` finds, `worker` runs `check`, and `store` keeps each result as a
//! `CheckSnapshot`, from which `diagnostics` builds what the editor shows. While the user types, `burst`
//! keeps new diagnostics out of sight, and `pause` puts off the work on other files.
//!
//! `requests` passes most requests to the module of their feature, such as `complete`, `hover` or `rename`. Those
//! that may be answered later go to `preview_requests` and `workspace_diagnostics`. To find what is at the cursor,
//! features use `target` on a parsed tree, or `cursor` on text that may not parse yet.

mod actions;
mod anchors;
mod burst;
mod capabilities;
mod check;
mod client;
mod commit;
mod complete;
mod convert;
mod cursor;
mod diagnostics;
mod edits;
mod files;
mod flow;
mod format;
mod hints;
mod hosts;
mod hover;
mod navigate;
mod neighbors;
mod outline;
mod pause;
mod placement;
mod preview;
mod preview_requests;
mod project;
mod publish;
mod pull;
mod rename;
mod requests;
mod schema;
mod server;
mod store;
mod swarm;
mod symbols;
mod sync;
mod target;
mod tokens;
mod toml;
mod traefik;
mod transport;
mod trees;
mod typing;
mod unfinished;
mod watch;
mod worker;
mod workspace_diagnostics;

use std::collections::VecDeque;
use std::io::{self, BufRead, Write};
use std::path::PathBuf;
use std::sync::mpsc::{self, Receiver, RecvTimeoutError, Sender};
use std::sync::{Mutex, MutexGuard, PoisonError};
use std::thread;
use std::time::Instant;

use lsp_server::Message;
use swarm_plan_core::stack::environment::Environment;
use swarm_plan_core::yaml;

use crate::lsp::server::Server;
use crate::lsp::transport::IncomingFrame;
use crate::lsp::worker::{FinishedCheck, PreviewResult};

/// The startup options of the server.
#[derive(Clone, Debug, Default)]
pub(crate) struct Options {
    /// The absolute path of a settings file to use instead of the nearest `swarm-plan.toml`.
    pub settings: Option<PathBuf>,
    /// The environment variables that Docker would see.
    pub environment: Environment,
    /// The working directory for documents that have no path, such as unsaved ones.
    pub folder: PathBuf,
}

/// How the session with the client ended.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Ending {
    /// The client sent `shutdown` and then `exit`.
    Orderly,
    /// The client disconnected, or sent `exit` without `shutdown`.
    Abrupt,
}

/// An input to the main loop, from the client or from a background thread.
enum ServerEvent {
    Incoming(IncomingFrame),
    Checked(Box<FinishedCheck>),
    /// A deploy preview has been computed.
    PreviewReady(Box<PreviewResult>),
    /// The running swarm has changed since it was last queried.
    SwarmChanged,
    /// A stack that was checked before its last commit was read has findings about its change.
    Compared,
    /// The client has disconnected.
    Disconnected,
}

/// Runs the server until the client exits or disconnects.
pub(crate) fn serve(
    input: impl BufRead + Send + 'static,
    output: impl Write + 'static,
    options: Options,
) -> Ending {
    let (send, receive) = mpsc::channel();
    let reader = send.clone();
    thread::spawn(move || read_messages(input, &reader));

    // A write error means that the client has disconnected.
    yaml::usually(|| run(output, options, &send, &receive)).unwrap_or(Ending::Abrupt)
}

/// Passes the client's messages to the main loop, until either of them ends.
fn read_messages(mut input: impl BufRead, events: &Sender<ServerEvent>) {
    while let Ok(Some(message)) = transport::read(&mut input) {
        if events.send(ServerEvent::Incoming(message)).is_err() {
            return;
        }
    }

    // Sending fails only if the main loop has already ended.
    let _ = events.send(ServerEvent::Disconnected);
}

/// Runs the main loop of the language server until it has to end, and returns whether that was orderly.
///
/// `receive` delivers the client's messages and the results of the worker, which gets `send` for that. Events are
/// handled in order. If none arrives before the server's next deadline, it does postponed work, such as the check after
/// an edit.
fn run(
    output: impl Write + 'static,
    options: Options,
    send: &Sender<ServerEvent>,
    receive: &Receiver<ServerEvent>,
) -> io::Result<Ending> {
    let worker = worker::start(send.clone());
    let mut server = Server::new(output, options, worker);
    let mut queue = VecDeque::new();

    loop {
        // Ask the client to watch the files that the last checks have read.
        server.watch()?;
        let Some(event) = next(receive, server.deadline()) else {
            server.idle()?;
            continue;
        };

        queue.push_back(event);
        loop {
            // Drain the channel first, so that a cancellation is seen before its request starts.
            drain(receive, &mut queue, &mut server)?;
            let Some(event) = queue.pop_front() else { break };
            if let Some(ending) = handle(event, &mut server)? {
                return Ok(ending);
            }
        }
    }
}

/// Queues the events that have arrived. Cancellations take effect at once.
fn drain(
    receive: &Receiver<ServerEvent>,
    queue: &mut VecDeque<ServerEvent>,
    server: &mut Server,
) -> io::Result<()> {
    for event in receive.try_iter() {
        if let ServerEvent::Incoming(IncomingFrame::Message(Message::Notification(notification))) =
            &event
            && notification.method == "$/cancelRequest"
        {
            server.cancel(notification, queue)?;
        } else {
            queue.push_back(event);
        }
    }
    Ok(())
}

/// Handles one event. Returns an ending if the server has to stop.
fn handle(event: ServerEvent, server: &mut Server) -> io::Result<Option<Ending>> {
    match event {
        ServerEvent::Incoming(message) => return server.incoming(message),
        ServerEvent::Checked(checked) => server.checked(*checked)?,
        ServerEvent::PreviewReady(result) => server.handle_preview_result(*result)?,
        ServerEvent::SwarmChanged => server.refresh_hints()?,
        ServerEvent::Compared => server.publish_again(),
        ServerEvent::Disconnected => return Ok(Some(Ending::Abrupt)),
    }
    Ok(None)
}

/// Waits for the next event. Returns `None` if the deadline passes first.
fn next(receive: &Receiver<ServerEvent>, deadline: Option<Instant>) -> Option<ServerEvent> {
    let Some(deadline) = deadline else {
        return Some(receive.recv().unwrap_or(ServerEvent::Disconnected));
    };
    match receive.recv_timeout(deadline.saturating_duration_since(Instant::now())) {
        Ok(event) => Some(event),
        Err(RecvTimeoutError::Timeout) => None,
        Err(RecvTimeoutError::Disconnected) => Some(ServerEvent::Disconnected),
    }
}

/// Locks a cache and ignores poisoning. Each update of one is a single assignment or insertion, so a panic cannot
/// leave it half changed.
fn lock<T>(mutex: &Mutex<T>) -> MutexGuard<'_, T> {
    mutex.lock().unwrap_or_else(PoisonError::into_inner)
}
