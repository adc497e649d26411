//! As much of Redis's protocol as the comparison needs. The `redis` crate would add 33 crates to every test build.

use anyhow::{Result, bail};
use std::fmt::Write;
use tokio::io::{AsyncBufReadExt, AsyncReadExt, AsyncWriteExt, BufReader};
use tokio::net::TcpStream;

pub struct Connection {
    stream: BufReader<TcpStream>,
    line: String,
}

pub fn encode(words: &[&str]) -> String {
    let mut command = format!("*{}\r\n", words.len());
    for word in words {
        let _ = write!(command, "${}\r\n{word}\r\n", word.len());
    }
    command
}

impl Connection {
    pub async fn open(port: u16) -> Result<Self> {
        let stream = TcpStream::connect(("127.0.0.1", port)).await?;
        stream.set_nodelay(true)?;
        Ok(Self { stream: BufReader::new(stream), line: String::new() })
    }

    pub async fn send(&mut self, commands: &str) -> Result<()> {
        Ok(self.stream.write_all(commands.as_bytes()).await?)
    }

    /// Reads an integer (`:`), or the length of an array (`*`) or of a text (`$`).
    pub async fn number(&mut self, kind: char) -> Result<i64> {
        self.line.clear();
        self.stream.read_line(&mut self.line).await?;
        let Some(number) = self.line.strip_prefix(kind) else { bail!("Redis answered {:?}", self.line) };
        Ok(number.trim_end().parse()?)
    }

    /// Runs a command that answers with a text.
    pub async fn text(&mut self, words: &[&str]) -> Result<String> {
        self.send(&encode(words)).await?;
        let mut text = vec![0; usize::try_from(self.number('$').await?)? + 2];
        self.stream.read_exact(&mut text).await?;
        Ok(str::from_utf8(&text)?.trim_end().to_owned())
    }
}
