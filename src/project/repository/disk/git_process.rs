//! Starts the processes of Git, and writes each command and its errors to the debug log.

use std::io::{self, BufRead, BufReader, ErrorKind, Write};
use std::process::{Child, ChildStdin, ChildStdout, Command, Output, Stdio};
use std::thread::{self, JoinHandle};

use log::{Level, debug, log_enabled};

/// Runs Git like [`Command::output`]. If the debug log is on, it also logs the command, its status and its errors.
pub(super) fn output(git: &mut Command) -> io::Result<Output> {
    if !log_enabled!(Level::Debug) {
        return git.output();
    }

    let command = command_line(git);
    let output = git.stderr(Stdio::piped()).output();
    match &output {
        Ok(output) => {
            debug!("{command}: {}", output.status);
            log_errors(&output.stderr[..]);
        }
        Err(error) => debug!("{command}: {error}"),
    }
    output
}

/// Like [`output`], with this text on standard input.
pub(super) fn output_for(mut git: Command, input: &str) -> io::Result<Output> {
    let (reader, mut writer) = io::pipe()?;
    thread::scope(|scope| {
        // Git answers while it reads, so one thread could block on a full pipe. Its status shows if it missed some input.
        scope.spawn(move || writer.write_all(input.as_bytes()));
        let result = output(git.stdin(reader));
        // This closes our end of the pipe, which stops the writer if Git has ended early.
        drop(git);
        result
    })
}

/// A Git process that answers one request after another, such as `git cat-file --batch`.
pub(super) struct BatchProcess {
    child: Child,
    requests: ChildStdin,
    responses: BufReader<ChildStdout>,
    /// Reads standard error, and returns Git's last message once the process has ended.
    error_reader: Option<JoinHandle<Option<String>>>,
    failure: Option<String>,
}

impl BatchProcess {
    pub(super) fn start(git: &mut Command) -> io::Result<Self> {
        let command = command_line(git);
        let child = git.stdin(Stdio::piped()).stdout(Stdio::piped()).stderr(Stdio::piped()).spawn();
        let mut child = child.inspect_err(|error| debug!("{command}: {error}"))?;
        debug!("{command}: started");

        let requests = child.stdin.take().ok_or(ErrorKind::BrokenPipe)?;
        let responses = BufReader::new(child.stdout.take().ok_or(ErrorKind::BrokenPipe)?);
        // Git would block on a full pipe while we wait for its answer.
        let errors = BufReader::new(child.stderr.take().ok_or(ErrorKind::BrokenPipe)?);
        let error_reader = Some(thread::Builder::new().spawn(|| log_errors(errors))?);
        Ok(Self { child, requests, responses, error_reader, failure: None })
    }

    /// Sends a request, and passes the response to `read`, which must fail if the response is incomplete.
    ///
    /// If Git dies, as it does for a corrupt index, either the write or the read fails, depending on which process is
    /// faster. Both give Git's own error, and so do all later requests.
    pub(super) fn ask<T>(
        &mut self,
        request: &str,
        read: impl FnOnce(&mut BufReader<ChildStdout>) -> io::Result<T>,
    ) -> io::Result<T> {
        let sent = self.requests.write_all(request.as_bytes());
        sent.and_then(|()| read(&mut self.responses)).map_err(|_| {
            self.stop();
            let message = self.error_reader.take().and_then(|it| it.join().ok()?);
            let message = message.unwrap_or_else(|| "it ended without an answer".to_owned());
            io::Error::other(self.failure.get_or_insert(message).clone())
        })
    }

    /// Returns Git's error, if a request has found that the process has died.
    pub(super) fn failure(&self) -> Option<String> {
        self.failure.clone()
    }

    /// Ends the process. Killing it is safe, because it only reads.
    pub(super) fn stop(&mut self) {
        let _ = self.child.kill().and_then(|()| self.child.wait());
    }
}

fn command_line(git: &Command) -> String {
    let arguments: Vec<_> = git.get_args().map(|it| it.to_string_lossy()).collect();
    format!("git {}", without_urls(&arguments.join(" ")))
}

/// Logs each line of standard error, and returns the last fatal message, or else the last line.
fn log_errors(errors: impl BufRead) -> Option<String> {
    let mut fatal = None;
    let mut last = None;
    for line in errors.split(b'\n').map_while(Result::ok) {
        let line = without_urls(&String::from_utf8_lossy(&line));
        debug!("git says: {line}");
        fatal = line.strip_prefix("fatal: ").map(str::to_owned).or(fatal);
        last = Some(line);
    }
    fatal.or(last)
}

/// The URL of a remote can have a token in any of its parts.
fn without_urls(text: &str) -> String {
    let words = text.split(' ').map(|word| if word.contains("://") { "URL" } else { word });
    words.collect::<Vec<_>>().join(" ")
}

#[cfg(test)]
mod tests {
    use super::without_urls;

    #[test]
    fn the_url_of_a_remote_is_left_out() {
        let error = "fatal: unable to access 'https://t0ken@git.example.org/shop': timeout";
        assert_eq!(without_urls(error), "fatal: unable to access URL timeout");
    }
}
