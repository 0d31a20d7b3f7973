//! A byte stream to an Engine, with a timeout on connecting and reading.

use std::io::{self, ErrorKind, Read, Write};
use std::net::TcpStream;
#[cfg(unix)]
use std::os::unix::net::UnixStream;
use std::process::{Child, ChildStdin, Command, Stdio};
use std::sync::mpsc::{self, Receiver, RecvTimeoutError, SyncSender};
use std::thread;
use std::time::Duration;

use crate::remote::engine::RequestDeadline;
use crate::remote::engine::error::{EngineErrorKind, quoted};
use crate::remote::engine::target::EngineTransport;

/// The timeout for connecting.
const CONNECT_TIMEOUT: Duration = Duration::from_secs(3);

/// The timeout for a single read or write on a socket.
const IO_TIMEOUT: Duration = Duration::from_secs(5);

/// The size of the read buffer, in bytes.
const CHUNK: usize = 64 << 10;

/// The maximum number of chunks from the Docker CLI that are buffered.
const MAX_CHUNKS: usize = 4;

/// An open connection.
pub(super) enum Connection {
    Tcp(TcpStream),
    #[cfg(unix)]
    Unix(UnixStream),
    Client(Client),
}

impl Connection {
    /// Connects within the time that the `clock` leaves, and names the cause of a failure.
    pub(super) fn open(
        transport: &EngineTransport,
        clock: RequestDeadline,
    ) -> Result<Self, EngineErrorKind> {
        let limit = CONNECT_TIMEOUT.min(clock.left().unwrap_or_default());
        let opened = match transport.clone() {
            EngineTransport::Client(args) => Client::start(&args).map(Self::Client),
            EngineTransport::Tcp(address) => {
                with_timeout(limit, move || TcpStream::connect(address)).map(Self::Tcp)
            }
            #[cfg(unix)]
            EngineTransport::Unix(path) => {
                with_timeout(limit, move || UnixStream::connect(path)).map(Self::Unix)
            }
            #[cfg(not(unix))]
            EngineTransport::Unix(_) => Err(ErrorKind::Unsupported.into()),
        };

        opened.map_err(|error| match (error.kind(), transport) {
            (ErrorKind::NotFound, EngineTransport::Client(_)) => EngineErrorKind::NoClient,
            (ErrorKind::NotFound, EngineTransport::Unix(_)) => EngineErrorKind::NoSocket,
            (ErrorKind::PermissionDenied, _) => EngineErrorKind::Denied,
            (ErrorKind::ConnectionRefused, _) => EngineErrorKind::Refused,
            (ErrorKind::TimedOut, _) => EngineErrorKind::Unreachable(CONNECT_TIMEOUT.as_secs()),
            _ => EngineErrorKind::Io(error),
        })
    }

    /// Writes all bytes, or fails.
    pub(super) fn write(&mut self, bytes: &[u8], clock: RequestDeadline) -> io::Result<()> {
        let limit = Some(clock.left().ok_or(ErrorKind::TimedOut)?.min(IO_TIMEOUT));
        match self {
            Self::Tcp(it) => {
                it.set_write_timeout(limit)?;
                it.write_all(bytes)
            }
            #[cfg(unix)]
            Self::Unix(it) => {
                it.set_write_timeout(limit)?;
                it.write_all(bytes)
            }
            // A client that fails can exit before or after this write. Either way, its output decides the result.
            Self::Client(it) => match it.input.write_all(bytes) {
                Err(error) if error.kind() == ErrorKind::BrokenPipe => Ok(()),
                written => written,
            },
        }
    }

    /// Reads the next chunk. Returns an empty vector at the end of the stream.
    pub(super) fn read(&mut self, clock: RequestDeadline) -> io::Result<Vec<u8>> {
        let left = clock.left().ok_or(ErrorKind::TimedOut)?;
        let limit = Some(left.min(IO_TIMEOUT));
        match self {
            Self::Tcp(it) => {
                it.set_read_timeout(limit)?;
                read_chunk(it)
            }
            #[cfg(unix)]
            Self::Unix(it) => {
                it.set_read_timeout(limit)?;
                read_chunk(it)
            }
            // An SSH login can be slow, so only the overall deadline applies.
            Self::Client(it) => match it.output.recv_timeout(left) {
                Ok(it) => it,
                Err(RecvTimeoutError::Timeout) => Err(ErrorKind::TimedOut.into()),
                Err(RecvTimeoutError::Disconnected) => Ok(Vec::new()),
            },
        }
    }

    /// Returns the error that the Docker CLI printed, if the connection uses it.
    pub(super) fn cli_error(&mut self) -> Option<EngineErrorKind> {
        let Self::Client(it) = self else { return None };
        let words = it.cli_error.recv_timeout(IO_TIMEOUT).ok()?;
        if words.trim().is_empty() { None } else { Some(EngineErrorKind::Client(quoted(&words))) }
    }
}

/// Reads up to `CHUNK` bytes, and retries if a signal interrupts the read. Returns an empty vector at the end of the
/// stream.
fn read_chunk(from: &mut impl Read) -> io::Result<Vec<u8>> {
    let mut bytes = vec![0; CHUNK];
    loop {
        match from.read(&mut bytes) {
            Err(error) if error.kind() == ErrorKind::Interrupted => {}
            // On Unix, a socket reports a read timeout as `WouldBlock`.
            Err(error) if error.kind() == ErrorKind::WouldBlock => {
                return Err(ErrorKind::TimedOut.into());
            }
            read => {
                bytes.truncate(read?);
                return Ok(bytes);
            }
        }
    }
}

/// Runs `work` on another thread and waits for at most `limit`. DNS lookups and `connect` have no
/// timeout of their own.
fn with_timeout<T: Send + 'static>(
    limit: Duration,
    work: impl FnOnce() -> io::Result<T> + Send + 'static,
) -> io::Result<T> {
    let (sender, receiver) = mpsc::sync_channel(1);
    thread::Builder::new().spawn(move || sender.send(work()))?;
    receiver.recv_timeout(limit).unwrap_or_else(|_| Err(ErrorKind::TimedOut.into()))
}

/// A running `docker system dial-stdio`, which forwards bytes to and from the Engine.
pub(super) struct Client {
    child: Child,
    input: ChildStdin,
    output: Receiver<io::Result<Vec<u8>>>,
    cli_error: Receiver<String>,
}

impl Client {
    /// Starts `docker ARGS system dial-stdio`, which connects its standard input and output to the Engine API. This is
    /// how we reach an Engine over SSH or TLS, for which the Docker CLI has the user's keys.
    ///
    /// A read from a pipe has no timeout, so threads forward the output and the errors to channels, which have one.
    fn start(args: &[String]) -> io::Result<Self> {
        let mut child = Command::new("docker")
            .args(args)
            .args(["system", "dial-stdio"])
            .stdin(Stdio::piped())
            .stdout(Stdio::piped())
            .stderr(Stdio::piped())
            .spawn()?;
        let (Some(input), Some(output), Some(errors)) =
            (child.stdin.take(), child.stdout.take(), child.stderr.take())
        else {
            return Err(ErrorKind::BrokenPipe.into());
        };

        let (sender, chunks) = mpsc::sync_channel(MAX_CHUNKS);
        let (error_sender, cli_error) = mpsc::sync_channel(1);
        let client = Self { child, input, output: chunks, cli_error };

        thread::Builder::new().spawn(move || forward(output, &sender))?;
        thread::Builder::new().spawn(move || {
            let mut text = Vec::new();
            // If the read fails, the output up to that point is still worth reporting.
            let _ = errors.take(CHUNK as u64).read_to_end(&mut text);
            error_sender.send(String::from_utf8_lossy(&text).into_owned())
        })?;
        Ok(client)
    }
}

impl Drop for Client {
    fn drop(&mut self) {
        // Errors are ignored, because the process may have exited already.
        let _ = self.child.kill();
        let _ = self.child.wait();
    }
}

fn forward(mut output: impl Read, to: &SyncSender<io::Result<Vec<u8>>>) {
    loop {
        let read = read_chunk(&mut output);
        let is_last = read.as_ref().map_or(true, Vec::is_empty);
        if to.send(read).is_err() || is_last {
            return;
        }
    }
}
