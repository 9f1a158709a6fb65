//! Decodes an input into UTF-8 text. Compressed and UTF-16 input is converted, and other binary
//! data is rejected.

use std::fmt::Display;
use std::io::{self, BufRead, BufReader, Cursor, ErrorKind, Read};

use flate2::bufread::GzDecoder;
use ruzstd::decoding::errors::{FrameDecoderError, ReadFrameHeaderError};
use ruzstd::decoding::{BlockDecodingStrategy, FrameDecoder};

/// The number of leading bytes used to detect the format.
const SAMPLE: usize = 4096;
/// The maximum number of nested encodings, such as UTF-16 inside gzip.
const MAX_LAYERS: usize = 3;
/// The memory limit of the xz decoder, in KiB. `xz -9` needs 65 MiB.
const XZ_MEMORY: u32 = 256 << 10;
/// The maximum zstd window size, which is also the default limit of `zstd -d`. ruzstd does not
/// check the first frame's window.
const ZSTD_WINDOW: u64 = 128 << 20;

type Source<'a> = Box<dyn Read + 'a>;

/// An input that could not be read completely. Lines read before the error are still counted.
#[derive(Clone, Debug)]
pub struct FailedInput {
    /// The name of the input, safe to print.
    pub file: String,
    /// The error message, safe to print.
    pub error: String,
}

#[derive(Clone, Copy)]
enum Encoding {
    Gzip,
    Zstd,
    Bzip2,
    Xz,
    Utf16(fn([u8; 2]) -> u16),
}

impl Encoding {
    fn detect(head: &[u8]) -> Option<Encoding> {
        // Without a byte order mark, UTF-16 is recognized by its ASCII characters.
        let is_utf16 = |low: usize| {
            let (units, _) = head.as_chunks::<2>();
            let ascii = units
                .iter()
                .filter(|unit| unit[low] >= b'\t' && unit[1 - low] == 0)
                .count();
            ascii >= 4 && ascii * 3 > head.len()
        };
        match head {
            [0x1f, 0x8b, ..] => Some(Encoding::Gzip),
            // Files written by pzstd start with a skippable frame.
            [0x28, 0xb5, 0x2f, 0xfd, ..] | [0x50..=0x5f, 0x2a, 0x4d, 0x18, ..] => {
                Some(Encoding::Zstd)
            }
            [b'B', b'Z', b'h', b'1'..=b'9', 0x31 | 0x17, ..] => Some(Encoding::Bzip2),
            [0xfd, b'7', b'z', b'X', b'Z', 0, ..] => Some(Encoding::Xz),
            _ if head.starts_with(&[0xff, 0xfe]) => Some(Encoding::Utf16(u16::from_le_bytes)),
            _ if head.starts_with(&[0xfe, 0xff]) || is_utf16(1) => {
                Some(Encoding::Utf16(u16::from_be_bytes))
            }
            _ => is_utf16(0).then_some(Encoding::Utf16(u16::from_le_bytes)),
        }
    }

    fn decoder(self, source: Source<'_>) -> Source<'_> {
        let source = BufReader::with_capacity(64 << 10, source);
        match self {
            Encoding::Gzip => Box::new(Gzip(Some(GzDecoder::new(source)))),
            Encoding::Zstd => Box::new(Zstd {
                source,
                frame: FrameDecoder::new(),
                in_frame: false,
            }),
            Encoding::Bzip2 => Box::new(bzip2::bufread::MultiBzDecoder::new(source)),
            Encoding::Xz => Box::new(lzma_rust2::XzReader::new_mem_limit(source, true, XZ_MEMORY)),
            Encoding::Utf16(unit) => Box::new(Utf16 {
                source,
                unit,
                input: Vec::new(),
                output: Cursor::default(),
            }),
        }
    }
}

fn invalid(message: impl Display) -> io::Error {
    io::Error::new(ErrorKind::InvalidData, message.to_string())
}

/// Returns a reader for the text in `source`. The format is detected from the contents, not from a
/// file name.
///
/// # Errors
///
/// Fails if the start of the source cannot be read or is not text.
pub fn decode<'a>(source: impl Read + 'a) -> io::Result<Box<dyn Read + 'a>> {
    let mut source: Source<'a> = Box::new(source);
    for _ in 0..=MAX_LAYERS {
        let mut head = Vec::with_capacity(SAMPLE);
        match source.by_ref().take(SAMPLE as u64).read_to_end(&mut head) {
            Err(error) if head.is_empty() => return Err(error),
            Err(error) => source = Box::new(Failing(Some(error))),
            // The input has ended, and reading from a terminal again would block.
            Ok(len) if len < SAMPLE => source = Box::new(io::empty()),
            Ok(_) => {}
        }
        if let Some(encoding) = Encoding::detect(&head) {
            source = encoding.decoder(Box::new(Cursor::new(head).chain(source)));
            continue;
        }
        check_text(&head)?;
        if head.first() == Some(&0) && head.iter().all(|byte| *byte == 0) {
            return Ok(Box::new(AfterHole {
                source: Cursor::new(head).chain(source),
                is_checked: false,
            }));
        }
        let text = head
            .strip_prefix("\u{feff}".as_bytes())
            .unwrap_or(&head)
            .to_vec();
        return Ok(Box::new(Cursor::new(text).chain(source)));
    }
    Err(invalid("compressed too many times"))
}

/// Checks that `head`, the first bytes of an input, is plain text. The error message names any
/// other format.
fn check_text(head: &[u8]) -> io::Result<()> {
    let head = &head[..head.len().min(SAMPLE)];
    let magic = head.get(257..263);
    Err(invalid(match head {
        _ if head.starts_with(b"PK\x03\x04") => "this is a zip archive; extract the logs first",
        _ if matches!(magic, Some(b"ustar\0" | b"ustar ")) => {
            "this is a tar archive; extract the logs first"
        }
        _ if head.starts_with(b"LPKSHHRH") => {
            "this is a systemd journal; pipe it through `journalctl --file`"
        }
        _ if head.starts_with(b"\x04\x22\x4d\x18") => "this is LZ4 data; pipe it through `lz4 -dc`",
        _ if Encoding::detect(head).is_some() || is_binary(head) => {
            "this is binary data, not a text log"
        }
        _ => return Ok(()),
    }))
}

/// Returns whether more than 5 % of the bytes are control characters. In random data, the
/// proportion is 10 %.
fn is_binary(sample: &[u8]) -> bool {
    // Some text formats separate their fields with control characters.
    if !sample.contains(&0)
        && !std::str::from_utf8(sample).is_err_and(|error| error.error_len().is_some())
    {
        return false;
    }
    // A crash leaves runs of NULs in a log, so a run counts as one character.
    let runs = || sample.chunk_by(|a, b| *a == 0 && *b == 0);
    let controls = runs()
        .filter(|run| matches!(run[0], 0..=6 | 0x0e..=0x1a | 0x1c..=0x1f | 0x7f))
        .count();
    controls > 2 && controls * 20 > runs().count()
}

/// A reader that returns a deferred error, which occurred during format detection.
struct Failing(Option<io::Error>);

impl Read for Failing {
    fn read(&mut self, _: &mut [u8]) -> io::Result<usize> {
        Err(self
            .0
            .take()
            .unwrap_or_else(|| ErrorKind::UnexpectedEof.into()))
    }
}

/// A reader that checks that a file's leading NULs are followed by text. logrotate's `copytruncate`
/// can leave such NULs.
struct AfterHole<R> {
    source: R,
    is_checked: bool,
}

impl<R: Read> Read for AfterHole<R> {
    fn read(&mut self, buffer: &mut [u8]) -> io::Result<usize> {
        let len = self.source.read(buffer)?;
        if !self.is_checked {
            if let Some(start) = buffer[..len].iter().position(|byte| *byte != 0) {
                check_text(&buffer[start..len])
                    .map_err(|_| invalid("this is binary data, not a text log"))?;
                self.is_checked = true;
            } else if len == 0 {
                return Err(invalid("the file contains only NUL bytes"));
            }
        }
        Ok(len)
    }
}

/// Decodes a sequence of gzip members. Unlike flate2's `MultiGzDecoder`, it skips zero padding
/// after a member.
struct Gzip<R>(Option<GzDecoder<R>>);

impl<R: BufRead> Read for Gzip<R> {
    fn read(&mut self, buffer: &mut [u8]) -> io::Result<usize> {
        while let Some(member) = &mut self.0 {
            let len = member.read(buffer)?;
            if len > 0 || buffer.is_empty() {
                return Ok(len);
            }
            let rest = member.get_mut().fill_buf()?;
            match rest.iter().take_while(|byte| **byte == 0).count() {
                0 if rest.is_empty() => self.0 = None,
                0 => {
                    self.0 = self
                        .0
                        .take()
                        .map(|member| GzDecoder::new(member.into_inner()))
                }
                padding => member.get_mut().consume(padding),
            }
        }
        Ok(0)
    }
}

/// Decodes a sequence of zstd frames. ruzstd leaves skippable frames and checksums to its caller.
struct Zstd<R> {
    source: R,
    frame: FrameDecoder,
    in_frame: bool,
}

impl<R: BufRead> Read for Zstd<R> {
    fn read(&mut self, buffer: &mut [u8]) -> io::Result<usize> {
        let Zstd {
            source,
            frame,
            in_frame,
        } = self;
        loop {
            if !*in_frame {
                let window = match source.fill_buf()? {
                    [] => return Ok(0),
                    [0x28, _, _, _, flags, window, ..] if flags & 0x20 == 0 => {
                        Some(1 << (10 + (window >> 3)))
                    }
                    // A single-segment frame is held entirely in memory.
                    [0x28, _, _, _, _, _, ..] => None,
                    _ => Some(0),
                };
                match frame.reset(&mut *source) {
                    Ok(()) if window.unwrap_or(frame.content_size()) > ZSTD_WINDOW => {
                        return Err(invalid(
                            "the zstd window is too large; pipe it through `zstd -dc --long=31`",
                        ));
                    }
                    Ok(()) => *in_frame = true,
                    Err(FrameDecoderError::ReadFrameHeaderError(
                        ReadFrameHeaderError::SkipFrame { length, .. },
                    )) => {
                        if io::copy(&mut source.by_ref().take(length.into()), &mut io::sink())?
                            < length.into()
                        {
                            return Err(ErrorKind::UnexpectedEof.into());
                        }
                    }
                    Err(error) => return Err(invalid(error)),
                }
            } else if frame.can_collect() > 0 {
                return frame.read(buffer);
            } else if !frame.is_finished() {
                frame
                    .decode_blocks(&mut *source, BlockDecodingStrategy::UptoBlocks(1))
                    .map_err(invalid)?;
            } else if frame
                .get_checksum_from_data()
                .is_some_and(|sum| Some(sum) != frame.get_calculated_checksum())
            {
                return Err(invalid("the zstd checksum does not match"));
            } else {
                *in_frame = false;
            }
        }
    }
}

/// Converts UTF-16 to UTF-8. An unpaired surrogate becomes U+FFFD.
struct Utf16<R> {
    source: R,
    unit: fn([u8; 2]) -> u16,
    /// The start of an incomplete character.
    input: Vec<u8>,
    output: Cursor<String>,
}

impl<R: BufRead> Read for Utf16<R> {
    fn read(&mut self, buffer: &mut [u8]) -> io::Result<usize> {
        while self.output.fill_buf()?.is_empty() {
            let chunk = self.source.fill_buf()?;
            let len = chunk.len();
            if len == 0 {
                return Ok(0);
            }
            self.input.extend_from_slice(chunk);
            self.source.consume(len);
            let mut units: Vec<_> = self
                .input
                .as_chunks()
                .0
                .iter()
                .copied()
                .map(self.unit)
                .collect();
            units.pop_if(|last| (0xd800..0xdc00).contains(last));
            self.input.drain(..units.len() * 2);
            self.output = Cursor::new(String::from_utf16_lossy(&units));
        }
        self.output.read(buffer)
    }
}
