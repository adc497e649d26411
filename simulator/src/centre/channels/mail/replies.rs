//! The SMTP server that takes the agents' replies.

use crate::centre::message_marker::Marker;
use crate::centre::shared::Shared;
use std::sync::Arc;
use tokio::io::{AsyncBufReadExt, AsyncReadExt, AsyncWriteExt, BufReader};
use tokio::net::TcpStream;

/// A session of the tier that has brought this much is closed.
const SESSION_BYTES_MAX: u64 = 16 << 20;

/// Serves one connection of the tier.
pub(in crate::centre) async fn serve(shared: Arc<Shared>, stream: TcpStream) -> std::io::Result<()> {
    let (input, mut output) = stream.into_split();
    let mut lines = BufReader::new(input.take(SESSION_BYTES_MAX)).lines();
    output.write_all(b"220 load generator\r\n").await?;
    while let Some(command) = lines.next_line().await? {
        let answer = match command.get(..4).unwrap_or_default().to_uppercase().as_str() {
            "EHLO" => "250-load generator\r\n250 AUTH PLAIN\r\n",
            "AUTH" => "235 welcome\r\n",
            "QUIT" => "221 bye\r\n",
            "DATA" => {
                output.write_all(b"354 go on\r\n").await?;
                let mut first = None;
                // The reply stands above its quote, and its text before its HTML.
                while let Some(line) = lines.next_line().await?.filter(|line| line != ".") {
                    first = first.or_else(|| Marker::find(&line));
                }
                first.inspect(|mark| shared.hear(mark.customer, &mark.to_string(), None));
                "250 taken\r\n"
            }
            _ => "250 ok\r\n",
        };
        output.write_all(answer.as_bytes()).await?;
    }
    Ok(())
}
