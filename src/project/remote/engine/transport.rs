//! Lets ureq speak HTTP over a [`Connection`].

use std::collections::VecDeque;
use std::fmt;
use std::io::{self, ErrorKind, Read};
use std::sync::{Mutex, PoisonError};

use ureq::config::Config;
use ureq::http::Uri;
use ureq::unversioned::resolver::{ResolvedSocketAddrs, Resolver};
use ureq::unversioned::transport::{
    Buffers, ConnectionDetails, Connector, LazyBuffers, NextTimeout, Transport,
};

use crate::remote::engine::RequestDeadline;
use crate::remote::engine::connection::Connection;
use crate::remote::engine::error::EngineErrorKind;
use crate::remote::engine::target::EngineTransport;

/// Why no response began. It passes through ureq as [`ureq::Error::Other`].
#[derive(Debug, thiserror::Error)]
#[error("no response")]
pub(super) enum NoResponse {
    /// The connection could not be opened, or the Docker CLI has printed an error.
    Failed(EngineErrorKind),
    /// The server has closed a connection that an earlier request had used.
    ClosedWhileIdle,
    Closed,
}

impl From<NoResponse> for ureq::Error {
    fn from(cause: NoResponse) -> Self {
        Self::Other(Box::new(cause))
    }
}

/// Resolves nothing, because the host of a URL can be a placeholder for a socket.
#[derive(Debug)]
pub(super) struct NoResolver;

impl Resolver for NoResolver {
    fn resolve(
        &self,
        _: &Uri,
        _: &Config,
        _: NextTimeout,
    ) -> Result<ResolvedSocketAddrs, ureq::Error> {
        Ok(self.empty())
    }
}

impl Connector for EngineTransport {
    type Out = EngineStream;

    /// Opens a connection to the Engine for ureq. The transport has the address, so the URL of the request is not used.
    fn connect(
        &self,
        details: &ConnectionDetails,
        _: Option<()>,
    ) -> Result<Option<EngineStream>, ureq::Error> {
        let ConnectionDetails { config, timeout, .. } = details;
        let connection = Connection::open(self, deadline(*timeout)).map_err(NoResponse::Failed)?;
        Ok(Some(EngineStream {
            connection: Mutex::new(connection),
            buffers: LazyBuffers::new(config.input_buffer_size(), config.output_buffer_size()),
            unread: VecDeque::new(),
            awaits_response: false,
            has_responded: false,
        }))
    }
}

/// An open connection with its buffers.
pub(super) struct EngineStream {
    /// ureq requires `Sync`. The mutex is never locked.
    connection: Mutex<Connection>,
    buffers: LazyBuffers,
    /// The part of the last chunk that did not fit in the input buffer.
    unread: VecDeque<u8>,
    /// Whether no byte has arrived since the last request.
    awaits_response: bool,
    has_responded: bool,
}

impl EngineStream {
    /// Explains why the connection ended before a response began.
    fn closed_early(&mut self) -> NoResponse {
        if self.has_responded {
            return NoResponse::ClosedWhileIdle;
        }
        inside(&mut self.connection).cli_error().map_or(NoResponse::Closed, NoResponse::Failed)
    }
}

impl Transport for EngineStream {
    fn buffers(&mut self) -> &mut dyn Buffers {
        &mut self.buffers
    }

    fn transmit_output(&mut self, amount: usize, timeout: NextTimeout) -> Result<(), ureq::Error> {
        self.awaits_response = true;
        let request = &self.buffers.output()[..amount];
        let written = inside(&mut self.connection).write(request, deadline(timeout));
        written.map_err(|it| if is_timeout(&it) { it.into() } else { self.closed_early().into() })
    }

    /// Moves the next bytes of the response into ureq's input buffer, and returns whether there were any. `unread`
    /// keeps the part of a chunk that doesn't fit.
    fn await_input(&mut self, timeout: NextTimeout) -> Result<bool, ureq::Error> {
        if self.unread.is_empty() {
            let chunk = inside(&mut self.connection).read(deadline(timeout));
            // An empty chunk is the end of the stream. Before the response begins, any error but a timeout is too.
            let is_closed = chunk.as_ref().map_or_else(|it| !is_timeout(it), Vec::is_empty);
            // An end before the first byte of the response gets its own error, so that the caller can retry, or show
            // what the Docker CLI has printed.
            if is_closed && self.awaits_response {
                return Err(self.closed_early().into());
            }
            self.unread = chunk?.into();
            self.awaits_response = false;
            self.has_responded = true;
        }

        let count = self.unread.read(self.buffers.input_append_buf())?;
        self.buffers.input_appended(count);
        Ok(count > 0)
    }

    /// Only the next request can tell. It then fails with [`NoResponse::ClosedWhileIdle`].
    fn is_open(&mut self) -> bool {
        true
    }
}

impl fmt::Debug for EngineStream {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_struct("EngineStream").finish_non_exhaustive()
    }
}

fn inside(connection: &mut Mutex<Connection>) -> &mut Connection {
    connection.get_mut().unwrap_or_else(PoisonError::into_inner)
}

fn deadline(timeout: NextTimeout) -> RequestDeadline {
    RequestDeadline::after(*timeout.after)
}

/// On Unix, a socket reports a timeout as `WouldBlock`.
pub(super) fn is_timeout(error: &io::Error) -> bool {
    matches!(error.kind(), ErrorKind::TimedOut | ErrorKind::WouldBlock)
}
