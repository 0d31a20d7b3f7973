//! Reads and writes LSP messages: a `Content-Length` header followed by a JSON body.

use std::io::{self, BufRead, Read, Write};

use lsp_server::Message;
use serde::Serialize;

/// A frame received from the client.
#[derive(Debug)]
pub(super) enum IncomingFrame {
    Message(Message),
    /// A complete frame whose body is too long or is not a valid message.
    Invalid,
}

/// The maximum number of bytes read as one header line. Longer lines are read in pieces.
const MAX_HEADER_LINE_BYTES: u64 = 8 << 10;

/// The maximum size of a message in bytes. Larger messages are skipped.
const MAX_MESSAGE_BYTES: u64 = 256 << 20;

/// Reads the next message, skipping any input before a valid header. Returns `None` at the end of
/// the input.
pub(super) fn read(input: &mut impl BufRead) -> io::Result<Option<IncomingFrame>> {
    let Some(length) = header(input)? else { return Ok(None) };
    if length > MAX_MESSAGE_BYTES {
        let skipped = io::copy(&mut input.take(length), &mut io::sink())?;
        return Ok((skipped == length).then_some(IncomingFrame::Invalid));
    }

    // Do not preallocate: the header can claim more bytes than the client sends.
    let mut body = Vec::new();
    input.take(length).read_to_end(&mut body)?;
    if (body.len() as u64) < length {
        return Ok(None);
    }
    Ok(Some(match serde_json::from_slice(&body) {
        Ok(message) => IncomingFrame::Message(message),
        Err(_) => IncomingFrame::Invalid,
    }))
}

/// Reads the next header and returns its content length, or `None` at the end of the input.
fn header(input: &mut impl BufRead) -> io::Result<Option<u64>> {
    let mut length = None;
    let mut line = Vec::new();
    loop {
        line.clear();
        if input.take(MAX_HEADER_LINE_BYTES).read_until(b'\n', &mut line)? == 0 {
            return Ok(None);
        }

        let text = String::from_utf8_lossy(&line);
        let text = text.trim();
        if text.is_empty() && length.is_some() {
            return Ok(length);
        }

        let (name, value) = text.split_once(':').unwrap_or_default();
        // Match only the end of the name, since leftover bytes can precede it on the line.
        if name.to_ascii_lowercase().ends_with("content-length") {
            length = value.trim().parse().ok();
        }
    }
}

/// Writes a message with its header and flushes the output.
pub(super) fn write(output: &mut impl Write, message: &impl Serialize) -> io::Result<()> {
    #[derive(Serialize)]
    struct Framed<'a, T> {
        jsonrpc: &'static str,
        #[serde(flatten)]
        message: &'a T,
    }
    let body = serde_json::to_vec(&Framed { jsonrpc: "2.0", message })?;
    write!(output, "Content-Length: {}\r\n\r\n", body.len())?;
    output.write_all(&body)?;
    output.flush()
}

#[cfg(test)]
mod tests {
    use super::{IncomingFrame, read};
    use lsp_server::Message;

    fn all(mut bytes: &[u8]) -> Vec<String> {
        let mut found = Vec::new();
        while let Some(it) = read(&mut bytes).expect("bytes in memory can be read") {
            found.push(match it {
                IncomingFrame::Message(Message::Notification(it)) => it.method,
                IncomingFrame::Message(it) => format!("{it:?}"),
                IncomingFrame::Invalid => "garbage".to_owned(),
            });
        }
        found
    }

    #[test]
    fn skips_noise_between_messages() {
        let message = r#"{"jsonrpc":"2.0","method":"a"}"#;
        let framed = format!("Content-Length: {}\r\n\r\n{message}", message.len());
        assert_eq!(all(framed.as_bytes()), ["a"]);
        assert_eq!(all(format!("{framed}{framed}").as_bytes()), ["a", "a"]);
        let lower = framed.replace("Content-Length", "Content-Type: x\r\ncontent-length");
        assert_eq!(all(lower.as_bytes()), ["a"]);
        assert_eq!(all(format!("noise\r\n\r\n\0\n{framed}").as_bytes()), ["a"]);
        assert_eq!(all(format!("Content-Length: x\r\n\r\n{framed}").as_bytes()), ["a"]);
        assert_eq!(
            all(format!("Content-Length: 2\r\n\r\n{{]{framed}").as_bytes()),
            ["garbage", "a"]
        );
    }

    #[test]
    fn truncated_body_ends_the_input() {
        for length in ["100000000", "18446744073709551615", "99999999999999999999999"] {
            let text = format!("Content-Length: {length}\r\n\r\n{{}}");
            assert_eq!(all(text.as_bytes()), [""; 0]);
        }
    }
}
