//! Streams a snapshot to an operator.

use std::io::{self, Read};

use bytes::Bytes;
use futures::StreamExt as _;
use futures::stream::{self, BoxStream};

/// The most bytes that are read from the file at once.
const PIECE_BYTES_MAX: u64 = 256 << 10;

/// Streams a file of `len` bytes to a client. The last byte is a piece of its own, so a connection reads it only after it
/// has sent all others.
pub(crate) fn pieces(
    file: impl Read + Send + 'static,
    len: u64,
) -> BoxStream<'static, io::Result<Bytes>> {
    let unread = stream::try_unfold((file, len), |(mut file, left)| async move {
        let wanted = match left {
            0 => return Ok(None),
            1 => 1,
            _ => PIECE_BYTES_MAX.min(left - 1),
        };
        let read = tokio::task::spawn_blocking(move || {
            let mut piece = vec![0; usize::try_from(wanted).unwrap_or(usize::MAX)];
            file.read_exact(&mut piece)?;
            Ok::<_, io::Error>((piece, file))
        });
        let (piece, file) = read.await.map_err(io::Error::other)??;
        Ok::<_, io::Error>(Some((Bytes::from(piece), (file, left - wanted))))
    });
    unread.boxed()
}

#[cfg(test)]
mod tests {
    use futures::TryStreamExt as _;

    use super::*;

    #[tokio::test]
    async fn the_last_byte_is_a_piece_of_its_own() {
        for len in [
            1,
            2,
            PIECE_BYTES_MAX,
            PIECE_BYTES_MAX + 1,
            3 * PIECE_BYTES_MAX,
        ] {
            let stream = pieces(io::repeat(7).take(len), len);
            let sizes: Vec<usize> = stream
                .map_ok(|piece| piece.len())
                .try_collect()
                .await
                .unwrap();
            assert_eq!(u64::try_from(sizes.iter().sum::<usize>()), Ok(len));
            assert_eq!(sizes.last(), Some(&1), "{len}");
        }
    }

    #[tokio::test]
    async fn a_file_that_is_too_short_is_an_error() {
        let stream = pieces(io::empty(), 9);
        assert!(stream.try_collect::<Vec<_>>().await.is_err());
    }
}
