//! Decodes Apache Fluss response frames, and the error fields of individual items.
//!
//! ```text
//! length u32 BE | type u8 | request id i32 BE | protobuf    type 0 success, 1 error
//! length u32 BE | type u8 |                     protobuf    type 2: the server closes the connection
//! ```
//!
//! Most read and write errors are reported per bucket or item *inside* a success frame. Decode
//! those errors with [`item`].

use super::bytes::{Bytes, inside};
use super::{Decoded, PeerError};
use crate::generated::fluss::from_client;

/// The protobuf field that holds the error code in an item's message. The error text is in the next
/// field.
///
/// | variant | messages |
/// | --- | --- |
/// | `First` | LimitScanResponse, ScanKvResponse, PbCommitLakeTableSnapshotRespForTable, PbPrepareLakeTableRespForTable, PbTableStatsRespForBucket; ErrorResponse |
/// | `Second` | PbListOffsetsRespForBucket, PbNotifyLeaderAndIsrRespForBucket, PbStopReplicaRespForBucket, PbCreateAclRespInfo, PbDropAclsFilterResult, PbDropAclsMatchingAcl |
/// | `Third` | PbProduceLogRespForBucket, PbFetchLogRespForBucket, PbPutKvRespForBucket, PbLookupRespForBucket, PbPrefixLookupRespForBucket, PbAdjustIsrRespForBucket |
///
/// # Examples
///
/// ```
/// use derrno::codes::fluss;
/// use derrno::wire::Decoded;
/// use derrno::wire::fluss::{CodeField, item};
///
/// let bucket = [0x10, 0, 0x18, 12]; // a PbPutKvRespForBucket with 12 in field 3
/// let Decoded::Failed(error) = item(&bucket, CodeField::Third) else { panic!() };
/// assert!(error.status.is(fluss::NOT_LEADER_OR_FOLLOWER));
/// ```
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[repr(u8)]
#[non_exhaustive]
pub enum CodeField {
    /// Code in field 1, text in field 2.
    First = 1,
    /// Code in field 2, text in field 3.
    Second = 2,
    /// Code in field 3, text in field 4.
    Third = 3,
}

/// Decodes one response frame.
///
/// ```
/// use derrno::wire::{Decoded, fluss::frame};
/// let Decoded::Failed(failure) = frame(&[0, 0, 0, 7, 1, 0, 0, 0, 5, 8, 46]) else { panic!() };
/// assert_eq!((failure.status.native(), failure.closes), (46, false));
/// let Decoded::Failed(failure) = frame(&[0, 0, 0, 3, 2, 8, 46]) else { panic!() };
/// assert_eq!((failure.status.native(), failure.closes), (46, true)); // type 2 has no request ID
/// ```
#[must_use]
pub fn frame(bytes: &[u8]) -> Decoded<'_> {
    decode_frame(bytes).unwrap_or_else(|stopped| stopped)
}

fn decode_frame(bytes: &[u8]) -> Result<Decoded<'_>, Decoded<'_>> {
    let mut input = Bytes::new(bytes);
    let length = input.i32_be()?;
    if length < 1 {
        return Err(Decoded::Malformed(0));
    }
    let kind = input.u8()?;
    let header = if kind == 2 { 1 } else { 5 };
    if kind > 2 || length < header {
        return Err(Decoded::Malformed(if kind > 2 { 4 } else { 0 }));
    }
    let rest = input.take(length as usize - 1)?;
    if kind == 0 {
        return Ok(Decoded::NotAnError(input.at));
    }
    let body = rest.get(header as usize - 1..).unwrap_or(&[]);
    let start = input.at - body.len();
    match inside(code_and_text(body, 1), start, body.len())? {
        // An error frame must have a nonzero code.
        (None | Some(0), _) => Err(Decoded::Malformed(start)),
        (Some(code), message) => {
            let mut failure = PeerError::new(from_client(code, message), message, input.at);
            failure.closes |= kind == 2;
            Ok(Decoded::Failed(failure))
        }
    }
}

/// Decodes the protobuf message of one item. The result is [`Decoded::NotAnError`] if the error
/// code is absent or 0.
///
/// The input is exactly one message, so it is never incomplete.
#[must_use]
pub fn item(message: &[u8], code_field: CodeField) -> Decoded<'_> {
    match inside(code_and_text(message, code_field as u64), 0, message.len()) {
        Ok((None | Some(0), _)) => Decoded::NotAnError(message.len()),
        Ok((Some(code), text)) => {
            Decoded::Failed(PeerError::new(from_client(code, text), text, message.len()))
        }
        Err(malformed) => malformed,
    }
}

/// Extracts the code and the text from a protobuf message. If a field is repeated, the last value
/// is used.
fn code_and_text(message: &[u8], code_field: u64) -> Result<(Option<i32>, &[u8]), Decoded<'_>> {
    let mut input = Bytes::new(message);
    let (mut code, mut text): (_, &[u8]) = (None, &[]);
    while input.left() > 0 {
        let start = input.at;
        let tag = input.varint()?;
        // Protocol Buffers keep the wire type in the low three bits of a tag.
        let (field, wire_type) = (tag >> 3, tag & 7);
        match wire_type {
            0 => {
                let value = input.varint()?;
                if field == code_field {
                    code = Some(value as i32); // int32 is sign-extended to ten bytes
                }
            }
            1 => drop(input.take(8)?),
            2 => {
                let length = input.varint()?;
                let value = input.take(usize::try_from(length).unwrap_or(usize::MAX))?;
                if field == code_field + 1 {
                    text = value;
                }
            }
            5 => drop(input.take(4)?),
            _ => return Err(Decoded::Malformed(start)),
        }
        if field == 0 {
            return Err(Decoded::Malformed(start));
        }
    }
    Ok((code, text))
}
