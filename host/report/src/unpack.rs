//! Packed logs.

use std::io::{self, BufRead, BufReader, Read};

use flate2::bufread::MultiGzDecoder;
use ruzstd::decoding::{FrameDecoder, StreamingDecoder};

/// What is inside, as the first bytes tell: gzip, zstd, or the bytes themselves.
///
/// # Errors
/// Those of the source.
pub fn unpacked(raw: impl Read + 'static) -> io::Result<Box<dyn Read>> {
    let mut raw = BufReader::with_capacity(1 << 16, Box::new(raw) as Box<dyn Read>);
    let magic = raw.fill_buf()?;
    if magic.starts_with(&[0x1f, 0x8b]) {
        return Ok(Box::new(MultiGzDecoder::new(raw)));
    }
    if magic.starts_with(&[0x28, 0xb5, 0x2f, 0xfd]) {
        return Ok(Box::new(Frames { raw: Some(raw), now: None }));
    }
    Ok(Box::new(raw))
}

/// The bytes of a file as they are.
type Raw = BufReader<Box<dyn Read>>;

/// Frames of zstd, one after the other.
struct Frames {
    raw: Option<Raw>,
    now: Option<Box<StreamingDecoder<Raw, FrameDecoder>>>,
}

impl Read for Frames {
    fn read(&mut self, buffer: &mut [u8]) -> io::Result<usize> {
        loop {
            if let Some(now) = &mut self.now {
                let n = now.read(buffer)?;
                if n > 0 || buffer.is_empty() {
                    return Ok(n);
                }
            }
            if let Some(now) = self.now.take() {
                self.raw = Some(now.into_inner());
            }
            let Some(mut raw) = self.raw.take() else { return Ok(0) };
            if raw.fill_buf()?.is_empty() {
                return Ok(0);
            }
            let decoder = StreamingDecoder::new(raw).map_err(|error| io::Error::other(error.to_string()))?;
            self.now = Some(Box::new(decoder));
        }
    }
}
