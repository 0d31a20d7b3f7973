//! Starts the processes of Git, and writes each command and its errors to the debug log.

use std::io::{self, BufRead, BufReader};
use std::process::{Child, Command, Output, Stdio};
use std::thread;

use log::{Level, debug, log_enabled};

/// Like [`Command::output`].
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

/// Like [`Command::spawn`].
pub(super) fn spawn(git: &mut Command) -> io::Result<Child> {
    if !log_enabled!(Level::Debug) {
        return git.spawn();
    }

    let command = command_line(git);
    let child = git.stderr(Stdio::piped()).spawn();
    let mut child = child.inspect_err(|error| debug!("{command}: {error}"))?;
    debug!("{command}: started");

    // Git would block on a full pipe while we wait for its answer.
    if let Some(errors) = child.stderr.take() {
        thread::Builder::new().spawn(|| log_errors(BufReader::new(errors)))?;
    }
    Ok(child)
}

fn command_line(git: &Command) -> String {
    let arguments: Vec<_> = git.get_args().map(|it| it.to_string_lossy()).collect();
    format!("git {}", without_urls(&arguments.join(" ")))
}

fn log_errors(errors: impl BufRead) {
    for line in errors.split(b'\n').map_while(Result::ok) {
        debug!("git says: {}", without_urls(&String::from_utf8_lossy(&line)));
    }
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
