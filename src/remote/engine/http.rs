//! A minimal HTTP/1.1 client for `GET` requests. It reuses connections, and reads bodies that have
//! a length, are chunked, or end with the connection.

use std::io::ErrorKind;

use crate::remote::engine::RequestDeadline;
use crate::remote::engine::answer::EngineResponse;
use crate::remote::engine::connection::Connection;
use crate::remote::engine::error::{EngineErrorKind, Error};
use crate::remote::engine::target::Target;

/// The maximum size of a body, in bytes.
pub(super) const LARGEST: usize = 64 << 20;

/// The maximum size of the headers, and of the size line of a chunk, in bytes.
const MAX_HEAD: usize = 64 << 10;
const MAX_HEADERS: usize = 100;

/// An HTTP client for one Engine.
pub(super) struct EngineHttpClient<'a> {
    target: &'a Target,
    clock: RequestDeadline,
    open: Option<BufferedConnection>,
}

/// The reason why a request got no usable response.
enum RequestFailure {
    /// The connection closed before the response began. Holds the Docker CLI's error, if any.
    Early(Option<EngineErrorKind>),
    Closed,
    Slow,
    TooLarge,
    Foreign,
}

impl<'a> EngineHttpClient<'a> {
    pub(super) fn new(target: &'a Target, clock: RequestDeadline) -> Self {
        Self { target, clock, open: None }
    }

    pub(super) fn target(&self) -> &'a Target {
        self.target
    }

    /// Sets a new deadline for the following requests.
    pub(super) fn renew(&mut self, clock: RequestDeadline) {
        self.clock = clock;
    }

    pub(super) fn error(&self, kind: EngineErrorKind) -> Error {
        Error::at(&self.target.to_string(), kind)
    }

    /// Masks the values of the custom headers in a message from the server.
    pub(super) fn mask(&self, message: &str) -> String {
        self.target.headers.mask(message)
    }

    /// Requests a path of the API.
    pub(super) fn get(&mut self, path: &str) -> Result<EngineResponse, Error> {
        self.get_with(path, "")
    }

    /// Like [`Self::get`], but with further header lines, each ending in CR LF.
    pub(super) fn get_with(&mut self, path: &str, headers: &str) -> Result<EngineResponse, Error> {
        let answer = self.send(path, headers);

        let (endpoint, _) = path.split_once('?').unwrap_or((path, ""));
        match &answer {
            Ok(answer) => log::debug!("Engine: GET {endpoint}: status {}", answer.status),
            Err(_) => log::debug!("Engine: GET {endpoint}: no usable answer"),
        }
        answer
    }

    fn send(&mut self, path: &str, headers: &str) -> Result<EngineResponse, Error> {
        let Target { authority, base_path, .. } = self.target;
        let version = env!("CARGO_PKG_VERSION");
        let custom = self.target.headers.lines();
        let request = format!(
            "GET {base_path}{path} HTTP/1.1\r\nHost: {authority}\r\n\
             User-Agent: swarm-plan/{version}\r\nAccept: application/json\r\n{custom}{headers}\r\n"
        );

        if let Some(open) = self.open.take() {
            match self.exchange(open, &request) {
                // The server can close an idle connection, so reconnect once.
                Err(RequestFailure::Early(_)) => {}
                answer => return answer.map_err(|failure| self.explain(failure, path)),
            }
        }

        let connection =
            Connection::open(&self.target.transport, self.clock).map_err(|it| self.error(it))?;
        let opened = BufferedConnection { connection, bytes: Vec::new(), at: 0 };
        self.exchange(opened, &request).map_err(|failure| self.explain(failure, path))
    }

    /// Returns the error for a failed request of `path`.
    fn explain(&self, failure: RequestFailure, path: &str) -> Error {
        let path = path.to_owned();
        self.error(match failure {
            RequestFailure::Early(Some(kind)) => kind,
            RequestFailure::Early(None) | RequestFailure::Closed => EngineErrorKind::Closed(path),
            RequestFailure::Slow => {
                let left = self.clock.left().unwrap_or_default();
                EngineErrorKind::Slow {
                    path,
                    seconds: self.clock.limit.saturating_sub(left).as_secs().max(1),
                }
            }
            RequestFailure::TooLarge => EngineErrorKind::TooLarge { path, most: LARGEST },
            RequestFailure::Foreign => EngineErrorKind::Foreign(path),
        })
    }

    /// Sends one request and reads its whole response. Keeps the connection for the next request, if it stays open.
    fn exchange(
        &mut self,
        mut stream: BufferedConnection,
        request: &str,
    ) -> Result<EngineResponse, RequestFailure> {
        if let Err(error) = stream.connection.write(request.as_bytes(), self.clock) {
            return Err(match error.kind() {
                ErrorKind::TimedOut | ErrorKind::WouldBlock => RequestFailure::Slow,
                // The connection closed before a response began. If it goes through the Docker CLI, that may say why.
                _ => RequestFailure::Early(stream.connection.cli_error()),
            });
        }

        let head = stream.head(self.clock)?;
        let body = match head.body {
            Body::None => Vec::new(),
            Body::Sized(length) => stream.exactly(length, self.clock)?,
            Body::Chunked => stream.chunks(self.clock)?,
            Body::ToTheEnd => stream.rest(self.clock)?,
        };

        // A body without a length or chunks ends only when the server closes the connection.
        if head.stays_open && head.body != Body::ToTheEnd {
            self.open = Some(stream);
        }
        Ok(EngineResponse { status: head.status, api_version: head.api_version, body })
    }
}

struct Head {
    status: u16,
    api_version: Option<String>,
    stays_open: bool,
    body: Body,
}

#[derive(Clone, Copy, PartialEq, Eq)]
enum Body {
    None,
    Sized(usize),
    Chunked,
    ToTheEnd,
}

/// A connection with a read buffer.
struct BufferedConnection {
    connection: Connection,
    bytes: Vec<u8>,
    /// The number of buffered bytes that were already consumed.
    at: usize,
}

impl BufferedConnection {
    fn left(&self) -> &[u8] {
        &self.bytes[self.at..]
    }

    /// Reads more bytes into the buffer. Returns false at the end of the stream.
    fn more(&mut self, clock: RequestDeadline) -> Result<bool, RequestFailure> {
        let read = self.connection.read(clock).map_err(|error| match error.kind() {
            ErrorKind::TimedOut => RequestFailure::Slow,
            _ => RequestFailure::Closed,
        })?;
        if self.at > 0 {
            self.bytes.drain(..self.at);
            self.at = 0;
        }
        self.bytes.extend_from_slice(&read);
        Ok(!read.is_empty())
    }

    /// Reads until the buffer has a byte. Fails with [`RequestFailure::Early`] if the stream ends before.
    fn await_response(&mut self, clock: RequestDeadline) -> Result<(), RequestFailure> {
        while self.left().is_empty() {
            match self.more(clock) {
                Ok(true) => {}
                Ok(false) | Err(RequestFailure::Closed) => {
                    return Err(RequestFailure::Early(self.connection.cli_error()));
                }
                Err(fault) => return Err(fault),
            }
        }
        Ok(())
    }

    /// Reads the status line and the headers of the next response.
    fn head(&mut self, clock: RequestDeadline) -> Result<Head, RequestFailure> {
        loop {
            self.await_response(clock)?;

            let mut headers = [httparse::EMPTY_HEADER; MAX_HEADERS];
            let mut response = httparse::Response::new(&mut headers);
            match response.parse(self.left()) {
                Ok(httparse::Status::Complete(length)) => {
                    let head = Head::of(&response)?;
                    self.at += length;
                    // A 1xx response is informational, and the real one follows.
                    if head.status >= 200 {
                        return Ok(head);
                    }
                }
                Ok(httparse::Status::Partial) if self.left().len() < MAX_HEAD => {
                    if !self.more(clock)? {
                        return Err(RequestFailure::Closed);
                    }
                }
                _ => return Err(RequestFailure::Foreign),
            }
        }
    }

    fn exactly(
        &mut self,
        length: usize,
        clock: RequestDeadline,
    ) -> Result<Vec<u8>, RequestFailure> {
        if length > LARGEST {
            return Err(RequestFailure::TooLarge);
        }
        let mut body = Vec::new();
        self.take(length, &mut body, clock)?;
        Ok(body)
    }

    /// Appends the next `length` bytes to `to`. Memory is allocated as they arrive, because the
    /// announced length can be wrong.
    fn take(
        &mut self,
        length: usize,
        to: &mut Vec<u8>,
        clock: RequestDeadline,
    ) -> Result<(), RequestFailure> {
        let mut missing = length;
        while missing > 0 {
            if self.left().is_empty() && !self.more(clock)? {
                return Err(RequestFailure::Closed);
            }
            let count = missing.min(self.left().len());
            to.extend_from_slice(&self.left()[..count]);
            self.at += count;
            missing -= count;
        }
        Ok(())
    }

    fn chunks(&mut self, clock: RequestDeadline) -> Result<Vec<u8>, RequestFailure> {
        let mut body = Vec::new();
        loop {
            let line = self.line(clock)?;
            let digits = line.split(|it| b"; \t".contains(it)).next().unwrap_or_default();
            let digits = std::str::from_utf8(digits).unwrap_or_default();
            let size = usize::from_str_radix(digits, 16).map_err(|_| RequestFailure::Foreign)?;

            if size == 0 {
                while !self.line(clock)?.is_empty() {}
                return Ok(body);
            }
            if size > LARGEST.saturating_sub(body.len()) {
                return Err(RequestFailure::TooLarge);
            }

            self.take(size, &mut body, clock)?;
            if !self.line(clock)?.is_empty() {
                return Err(RequestFailure::Foreign);
            }
        }
    }

    /// Reads a line, without its line ending.
    fn line(&mut self, clock: RequestDeadline) -> Result<Vec<u8>, RequestFailure> {
        let mut seen = 0;
        loop {
            if let Some(end) = self.left()[seen..].iter().position(|it| *it == b'\n') {
                let line = &self.left()[..seen + end];
                let line = line.strip_suffix(b"\r").unwrap_or(line).to_vec();
                self.at += seen + end + 1;
                return Ok(line);
            }

            seen = self.left().len();
            if seen > MAX_HEAD {
                return Err(RequestFailure::Foreign);
            }
            if !self.more(clock)? {
                return Err(RequestFailure::Closed);
            }
        }
    }

    fn rest(&mut self, clock: RequestDeadline) -> Result<Vec<u8>, RequestFailure> {
        let mut body = Vec::new();
        loop {
            body.extend_from_slice(self.left());
            self.at = self.bytes.len();
            if body.len() > LARGEST {
                return Err(RequestFailure::TooLarge);
            }
            if !self.more(clock)? {
                return Ok(body);
            }
        }
    }
}

impl Head {
    fn of(response: &httparse::Response) -> Result<Self, RequestFailure> {
        let header = |name: &str| {
            let is = |it: &&httparse::Header| it.name.eq_ignore_ascii_case(name);
            let found = response.headers.iter().find(is)?;
            Some(String::from_utf8_lossy(found.value).trim().to_lowercase())
        };

        let status = response.code.ok_or(RequestFailure::Foreign)?;
        let length = header("content-length").map(|it| it.parse::<usize>());
        let body = match (status, header("transfer-encoding"), length) {
            (204 | 304, ..) => Body::None,
            (_, Some(it), _) if it == "chunked" => Body::Chunked,
            (_, None, Some(Ok(length))) => Body::Sized(length),
            (_, None, None) => Body::ToTheEnd,
            // The length is invalid, or the body has an encoding that was not requested.
            _ => return Err(RequestFailure::Foreign),
        };

        let closes = header("connection").is_some_and(|it| it.contains("close"));
        let stays_open = response.version == Some(1) && !closes;
        Ok(Self { status, api_version: header("api-version"), stays_open, body })
    }
}
