//! Decodes ZooKeeper reply headers, multi results and connect responses. All integers are
//! big-endian.
//!
//! ```text
//! length i32 | xid i32 | zxid i64 | err i32 | body ...         any reply but the first
//! length i32 | version i32 | timeout i32 | session i64 | ...   the first reply, to a connect
//! ```

use super::bytes::{Bytes, inside};
use super::{Decoded, PeerError};
use crate::domain::Domain;
use crate::generated::zookeeper::IN_MULTI;
use crate::status::Status;

const AUTH_XID: i32 = -4;
const NO_ZXID: i64 = -1;
const UNIMPLEMENTED: i32 = -6;
const SESSION_EXPIRED: i32 = -112;
const OK: i32 = 0;
const RUNTIME_INCONSISTENCY: i32 = -2;

/// Returns the body of a frame, and the length of the whole frame.
fn frame(bytes: &[u8], shortest: i32) -> Result<(&[u8], usize), Decoded<'_>> {
    let mut input = Bytes::new(bytes);
    let length = input.i32_be()?;
    if length < shortest {
        return Err(Decoded::Malformed(0));
    }
    let body = input.take(length as usize)?;
    Ok((body, input.at))
}

/// Returns the code for the `err` field of a reply header.
fn code(err: i32) -> Status {
    Status::new(Domain::ZOOKEEPER, err)
}

/// Decodes the reply to any request other than connect or multi. Watch events and pings are not
/// errors.
///
/// The server closes the connection after an authentication failure, which has xid -4, and after an
/// unknown operation, which is reported as `zookeeper:-6` with zxid -1. The reply to a disabled
/// operation has a different zxid and leaves the connection open. `detail` is whatever follows the
/// header, and is normally empty.
///
/// The header of a failed multi has error code 0, so use [`multi`] for those replies.
///
/// ```
/// use derrno::wire::{Decoded, zookeeper::reply};
/// let frame = [0, 0, 0, 16, 0, 0, 0, 1, 0, 0, 0, 0, 0, 0, 0, 0x20, 0xff, 0xff, 0xff, 0x9b];
/// let Decoded::Failed(failure) = reply(&frame) else { panic!() };
/// assert_eq!(failure.status.to_string(), "zookeeper:-101 NONODE");
/// assert_eq!(reply(&frame[..10]), Decoded::Incomplete(10));
/// ```
#[must_use]
pub fn reply(bytes: &[u8]) -> Decoded<'_> {
    header(bytes).map_or_else(
        |stopped| stopped,
        |Header {
             xid,
             zxid,
             err,
             body,
             length,
         }| {
            if err == OK {
                return Decoded::NotAnError(length);
            }
            if code(err).is_ok() {
                return Decoded::Malformed(16); // -117 is a success code that only exists in the C client
            }
            let mut failure = PeerError::new(code(err), &[], length);
            failure.detail = body;
            failure.closes |= xid == AUTH_XID || (zxid == NO_ZXID && err == UNIMPLEMENTED);
            Decoded::Failed(failure)
        },
    )
}

/// A reply header, the body after it, and the frame's length.
struct Header<'a> {
    xid: i32,
    zxid: i64,
    err: i32,
    body: &'a [u8],
    length: usize,
}

fn header(bytes: &[u8]) -> Result<Header<'_>, Decoded<'_>> {
    let (frame, length) = frame(bytes, 16)?;
    let mut header = Bytes::new(frame);
    let xid = header.i32_be()?;
    let zxid = header.i64_be()?;
    let err = header.i32_be()?;
    Ok(Header {
        xid,
        zxid,
        err,
        body: frame.get(16..).unwrap_or(&[]),
        length,
    })
}

/// Decodes the reply to a connect request, which has no error field.
///
/// A timeout of 0 means that the session has expired. The result is then `zookeeper:-112`, and the
/// server closes the connection. A read-only server without local sessions sends a 16-byte reply
/// header instead, which decodes to `zookeeper:-119`.
#[must_use]
pub fn connect(bytes: &[u8]) -> Decoded<'_> {
    decode_connect(bytes).unwrap_or_else(|stopped| stopped)
}

fn decode_connect(bytes: &[u8]) -> Result<Decoded<'_>, Decoded<'_>> {
    let (body, length) = frame(bytes, 16)?;
    if length == 20 {
        return Ok(reply(bytes));
    }
    let mut body = Bytes::new(body);
    let whole = body.left();
    let mut read = || {
        body.i32_be()?; // version
        let timeout = body.i32_be()?;
        body.i64_be()?; // session
        let password = body.i32_be()?;
        body.take(usize::try_from(password).unwrap_or(0))?;
        Ok((timeout, body.left()))
    };
    let (timeout, left) = inside(read(), 4, whole)?;
    if left > 1 {
        return Err(Decoded::Malformed(length - left + 1)); // only a one-byte read-only flag may follow
    }
    if timeout > 0 {
        return Ok(Decoded::NotAnError(length));
    }
    let mut failure = PeerError::new(code(SESSION_EXPIRED), &[], length);
    failure.closes = true;
    Ok(Decoded::Failed(failure))
}

/// Decodes the reply to a multi (transaction).
///
/// Like `zoo_multi`, this returns the code of the operation that failed, which is the first code
/// that is neither 0 (rolled back) nor -2 (not run). `detail` is the list of results; iterate over
/// it with [`results`].
#[must_use]
pub fn multi(bytes: &[u8]) -> Decoded<'_> {
    decode_multi(bytes, true).unwrap_or_else(|stopped| stopped)
}

/// Decodes the reply to a multiRead, whose operations fail independently.
///
/// Returns the code of the first operation that failed; the others may have succeeded. `detail` is
/// the list of results; iterate over it with [`results`].
#[must_use]
pub fn multi_read(bytes: &[u8]) -> Decoded<'_> {
    decode_multi(bytes, false).unwrap_or_else(|stopped| stopped)
}

fn decode_multi(bytes: &[u8], transaction: bool) -> Result<Decoded<'_>, Decoded<'_>> {
    let Header {
        err, body, length, ..
    } = header(bytes)?;
    if err != OK {
        return Ok(reply(bytes));
    }
    let mut found = None;
    let mut iter = results(body, transaction);
    for result in iter.by_ref() {
        let side_effect =
            transaction && matches!(result.status.native(), OK | RUNTIME_INCONSISTENCY);
        if result.failed
            && (found.is_none_or(|(_, was_side_effect)| was_side_effect && !side_effect))
        {
            found = Some((result.status, side_effect));
        }
    }
    if !iter.ended {
        return Err(Decoded::Malformed(20 + iter.input.at));
    }
    Ok(match found {
        None => Decoded::NotAnError(length),
        Some((code, _)) => {
            let mut failure = PeerError::new(code, &[], length);
            failure.detail = body;
            Decoded::Failed(failure)
        }
    })
}

/// The result of one operation of a multi.
///
/// See the [example for `results`](results#examples).
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct OpResult {
    /// The code, in the context [`IN_MULTI`] when the transaction failed.
    pub status: Status,
    /// Whether the operation failed, was rolled back, or was not run.
    pub failed: bool,
}

/// Returns an iterator over the results that follow the header of a multi (if `transaction` is
/// true) or a multiRead.
///
/// It stops at the end marker or at the first invalid byte.
///
/// # Examples
///
/// Find the operation that made a transaction fail:
///
/// ```
/// use derrno::codes::zookeeper;
/// use derrno::wire::Decoded;
/// use derrno::wire::zookeeper::{multi, results};
/// # let result = |rc: i32| [&[255; 4][..], &[0], &rc.to_be_bytes(), &rc.to_be_bytes()].concat();
/// # let end = vec![255, 255, 255, 255, 1, 255, 255, 255, 255];
/// # let body = [vec![0; 16], result(0), result(-110), result(-2), end].concat();
/// # let frame = [&(body.len() as u32).to_be_bytes()[..], &body].concat();
///
/// // `frame` is the reply to three creates. The second node already exists.
/// let Decoded::Failed(error) = multi(&frame) else { panic!() };
/// assert!(error.status.is(zookeeper::NODEEXISTS));
/// assert_eq!(results(error.detail, true).position(|op| op.status == error.status), Some(1));
/// assert!(results(error.detail, true).all(|op| op.failed));
/// ```
#[must_use]
pub fn results(body: &[u8], transaction: bool) -> Results<'_> {
    Results {
        input: Bytes::new(body),
        transaction,
        ended: false,
    }
}

/// An iterator over the results of a multi, created by [`results`].
///
/// See that function's [example](results#examples).
#[derive(Clone)]
pub struct Results<'a> {
    input: Bytes<'a>,
    transaction: bool,
    ended: bool,
}

impl<'a> Results<'a> {
    /// Returns the bytes that have not been consumed yet.
    #[must_use]
    pub fn rest(&self) -> &'a [u8] {
        self.input.rest()
    }

    fn read(&mut self) -> Option<OpResult> {
        let start = self.input;
        let result = self.record();
        if result.is_none() {
            self.input = start;
        }
        result
    }

    fn record(&mut self) -> Option<OpResult> {
        let input = &mut self.input;
        let (op, done, err) = (input.i32_be().ok()?, input.u8().ok()?, input.i32_be().ok()?);
        if done != 0 {
            self.ended = true;
            return None;
        }
        if op == -1 {
            let err = if input.i32_be().ok()? == err {
                err
            } else {
                return None;
            };
            let code = code(err).with_context_number(if self.transaction {
                IN_MULTI.number()
            } else {
                0
            });
            return Some(OpResult {
                status: code,
                failed: !code.is_ok(),
            });
        }
        const STAT: usize = 68;
        match op {
            1 => skip_buffer(input)?,          // create: path
            2 | 13 => {}                       // delete, check
            5 => drop(input.take(STAT).ok()?), // setData: stat
            4 => {
                skip_buffer(input)?; // getData: data, stat
                input.take(STAT).ok()?;
            }
            8 => {
                for _ in 0..input.i32_be().ok()?.max(0) {
                    skip_buffer(input)?; // getChildren: list of names
                }
            }
            15 | 19 | 21 => {
                skip_buffer(input)?; // create2, createContainer, createTTL: path, stat
                input.take(STAT).ok()?;
            }
            _ => return None,
        }
        Some(OpResult {
            status: code(OK),
            failed: false,
        })
    }
}

/// Skips a string or buffer, which consists of a length (-1 for null) followed by its bytes.
fn skip_buffer(input: &mut Bytes<'_>) -> Option<()> {
    let length = input.i32_be().ok()?;
    input
        .take(usize::try_from(length).unwrap_or(0))
        .ok()
        .map(|_| ())
}

impl Iterator for Results<'_> {
    type Item = OpResult;

    fn next(&mut self) -> Option<OpResult> {
        if self.ended { None } else { self.read() }
    }
}
