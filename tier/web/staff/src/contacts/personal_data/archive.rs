//! A ZIP file that is sent while it is written, so that it is never whole in memory or on a disk.

use futures::stream::{self, BoxStream, StreamExt};
use std::io::{self, Write};
use tokio::sync::mpsc;
use tokio_stream::wrappers::ReceiverStream;
use web_base::{Problem, Result};
use zip::write::{SimpleFileOptions, StreamWriter};
use zip::{CompressionMethod, ZipWriter};

/// Bytes that are compressed before other tasks get their turn.
const PIECE_BYTES: usize = 64 << 10;

/// Takes the bytes of the ZIP writer, which cannot wait. It is emptied after each piece.
struct Buffer(std::sync::mpsc::Sender<Vec<u8>>);

impl Write for Buffer {
    fn write(&mut self, bytes: &[u8]) -> io::Result<usize> {
        // The rest of a cancelled download is not needed.
        let _ = self.0.send(bytes.to_vec());
        Ok(bytes.len())
    }

    fn flush(&mut self) -> io::Result<()> {
        Ok(())
    }
}

pub(super) struct Archive {
    zip: ZipWriter<StreamWriter<Buffer>>,
    buffered: std::sync::mpsc::Receiver<Vec<u8>>,
    download: mpsc::Sender<Vec<u8>>,
}

/// The bytes of the archive that `write` fills and finishes. The writing advances only as fast as they are read.
pub(super) fn streamed<F>(write: impl FnOnce(Archive) -> F) -> BoxStream<'static, Result<Vec<u8>>>
where
    F: Future<Output = Result> + Send + 'static,
{
    let (buffer, buffered) = std::sync::mpsc::channel();
    let (download, parts) = mpsc::channel(1);
    let writing = write(Archive { zip: ZipWriter::new_stream(Buffer(buffer)), buffered, download });
    let outcome = stream::once(writing).map(|outcome| outcome.map(|()| Vec::new()));
    stream::select(ReceiverStream::new(parts).map(Ok), outcome).boxed()
}

impl Archive {
    pub(super) fn start_file(&mut self, path: &str) -> Result {
        let options = SimpleFileOptions::default()
            .compression_method(CompressionMethod::Deflated)
            .compression_level(Some(1));
        self.zip.start_file(path, options).map_err(Problem::unavailable)
    }

    pub(super) async fn write(&mut self, bytes: &[u8]) -> Result {
        for piece in bytes.chunks(PIECE_BYTES) {
            self.zip.write_all(piece).map_err(Problem::unavailable)?;
            let compressed = Vec::from_iter(self.buffered.try_iter()).concat();
            self.download.send(compressed).await.map_err(Problem::unavailable)?;
        }
        Ok(())
    }

    pub(super) async fn add_json(&mut self, path: &str, value: &impl serde::Serialize) -> Result {
        self.start_file(path)?;
        self.write(&serde_json::to_vec_pretty(value).map_err(Problem::unavailable)?).await
    }

    pub(super) async fn finish(self) -> Result {
        self.zip.finish().map_err(Problem::unavailable)?;
        let rest = Vec::from_iter(self.buffered.try_iter()).concat();
        self.download.send(rest).await.map_err(Problem::unavailable)
    }
}
