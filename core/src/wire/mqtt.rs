//! Decodes the packets in which an MQTT broker reports an error.

use super::bytes::{Bytes, inside};
use super::{Decoded, PeerError};
use crate::domain::Domain;
use crate::generated::mqtt::{ACK, CONNACK};
use crate::status::Status;

/// Decodes one packet from a broker. `version` is 5 for MQTT 5, or 4 for MQTT 3.1.1.
///
/// A negative CONNACK, PUBACK, PUBREC, PUBREL, PUBCOMP, SUBACK or UNSUBACK is an error, and so is a
/// DISCONNECT with an error reason. The packet type selects the context, such as [`CONNACK`] or
/// [`ACK`]. For a SUBACK, the code is the reason code for the first rejected topic filter, and
/// `detail` has one byte for each filter. `message` is MQTT 5's reason string. A 3.1.1 broker's
/// response to a version 5 CONNECT is also accepted.
///
/// In MQTT 3.1.1 a PUBACK cannot report an error, so the broker may have silently dropped an
/// unauthorized message.
///
/// ```
/// use derrno::wire::{Decoded, mqtt::packet};
/// let Decoded::Failed(failure) = packet(b"\x20\x02\0\x05", 4) else { panic!() };
/// assert_eq!(failure.status.to_string(), "mqtt:5@1+not_sent CONNACK_REFUSED_NOT_AUTHORIZED");
/// assert!(failure.closes);
/// let Decoded::Failed(failure) = packet(b"\x40\x03\0\x01\x87", 5) else { panic!() };
/// assert_eq!(failure.status.to_string(), "mqtt:135@2 MQTT_RC_NOT_AUTHORIZED");
/// assert_eq!(packet(b"\x40\x02\0\x01", 4), Decoded::NotAnError(4));
/// ```
#[must_use]
pub fn packet(bytes: &[u8], version: u8) -> Decoded<'_> {
    read(bytes, version).unwrap_or_else(|stopped| stopped)
}

fn read(bytes: &[u8], version: u8) -> Result<Decoded<'_>, Decoded<'_>> {
    let mut input = Bytes::new(bytes);
    let first = input.u8()?;
    let kind = first >> 4;
    // The flags must be 2 for PUBREL and 0 for all other types except PUBLISH, which may have any
    // flags. Type 0 is reserved, and only clients send CONNECT, SUBSCRIBE, UNSUBSCRIBE and PINGREQ
    // packets.
    let flags = first & 15;
    let flags_are_valid = if kind == 6 {
        flags == 2
    } else {
        kind == 3 || flags == 0
    };
    if !flags_are_valid || matches!(kind, 0 | 1 | 8 | 10 | 12) {
        return Err(Decoded::Malformed(0));
    }
    let size = input.varint()?;
    // MQTT limits the remaining length to four bytes of seven bits.
    if input.at > 5 || size >= 1 << 28 {
        return Err(Decoded::Malformed(1));
    }
    let start = input.at;
    let body = input.take(size as usize)?;
    let length = input.at;
    let Some(found) = inside(reason(kind, body, version), start, body.len())? else {
        return Ok(Decoded::NotAnError(length));
    };
    let code = Status::new(Domain::MQTT, i32::from(found.code));
    let code = match kind {
        2 => code
            .with_context(CONNACK)
            .with_facts(crate::Facts::NOT_SENT),
        14 => code,
        _ => code.with_context(ACK),
    };
    // A packet that reports a failure cannot have a success code.
    if code.is_ok() {
        return Err(Decoded::Malformed(start));
    }
    let mut failure = PeerError::new(code, found.message, length);
    failure.closes = matches!(kind, 2 | 14);
    failure.detail = found.detail;
    Ok(Decoded::Failed(failure))
}

/// The error fields of a packet.
struct Reason<'a> {
    code: u8,
    message: &'a [u8],
    detail: &'a [u8],
}

fn reason(kind: u8, body: &[u8], version: u8) -> Result<Option<Reason<'_>>, Decoded<'_>> {
    let mut input = Bytes::new(body);
    let is_v5 = version >= 5;
    match kind {
        // CONNACK: flags, then the code. In 3.1.1, nothing follows.
        2 => {
            let [_, code] = input.array()?;
            let message = if is_v5 && input.left() > 0 {
                reason_string(&mut input)?
            } else {
                &[]
            };
            Ok((code != 0).then_some(Reason {
                code,
                message,
                detail: &[],
            }))
        }
        // PUBACK, PUBREC, PUBREL, PUBCOMP: the packet ID, then an optional code and optional
        // properties.
        4..=7 => {
            input.take(2)?;
            optional_reason(&mut input, is_v5)
        }
        // SUBACK and UNSUBACK: the packet ID, then a code for each topic filter.
        9 | 11 => {
            input.take(2)?;
            let message = if is_v5 {
                reason_string(&mut input)?
            } else {
                &[]
            };
            let codes = input.rest();
            // Reason codes from 0x80 on are failures.
            let code = codes.iter().copied().find(|code| *code >= 0x80);
            Ok(code.map(|code| Reason {
                code,
                message,
                detail: codes,
            }))
        }
        14 => optional_reason(&mut input, is_v5),
        _ => Ok(None),
    }
}

/// Reads an optional code and its optional properties.
fn optional_reason<'a>(
    input: &mut Bytes<'a>,
    is_v5: bool,
) -> Result<Option<Reason<'a>>, Decoded<'a>> {
    if !is_v5 || input.left() == 0 {
        return Ok(None);
    }
    let code = input.u8()?;
    let message = if input.left() > 0 {
        reason_string(input)?
    } else {
        &[]
    };
    Ok((code >= 0x80).then_some(Reason {
        code,
        message,
        detail: &[],
    }))
}

/// Reads the properties, and returns the reason string or an empty slice.
fn reason_string<'a>(input: &mut Bytes<'a>) -> Result<&'a [u8], Decoded<'a>> {
    let size = input.varint()? as usize;
    let mut properties = Bytes::new(input.take(size)?);
    let mut message: &[u8] = &[];
    while properties.left() > 0 {
        // A property has no length field, so its identifier must give its type.
        let size = match properties.u8()? {
            0x01 | 0x17 | 0x19 | 0x24 | 0x25 | 0x28..=0x2a => 1,
            0x13 | 0x21..=0x23 => 2,
            0x02 | 0x11 | 0x18 | 0x27 => 4,
            0x0b => {
                properties.varint()?;
                0
            }
            0x1f => {
                message = string(&mut properties)?;
                0
            }
            0x26 => {
                string(&mut properties)?;
                string(&mut properties)?;
                0
            }
            0x03 | 0x08 | 0x09 | 0x12 | 0x15 | 0x16 | 0x1a | 0x1c => {
                string(&mut properties)?;
                0
            }
            _ => return Err(Decoded::Malformed(0)),
        };
        properties.take(size)?;
    }
    Ok(message)
}

/// Reads a string with a two-byte length prefix.
fn string<'a>(input: &mut Bytes<'a>) -> Result<&'a [u8], Decoded<'a>> {
    let size = u16::from_be_bytes(input.array()?);
    input.take(usize::from(size))
}
