//! Serializes a record as a tuple. With postcard, the result is identical to the payload of a
//! frame.

use core::fmt;

use serde::de::{Deserialize, Deserializer, Error, SeqAccess, Visitor};
use serde::ser::{Serialize, SerializeTuple, Serializer};

use super::args::MAX_ARGS;
use super::backtrace::MAX_BACKTRACE;
use super::record::{MAX_EXTRA_FIELDS, MAX_SHAPE, Record};

const MAX_FIELDS: usize = 14 + MAX_ARGS + MAX_BACKTRACE + MAX_EXTRA_FIELDS as usize;

/// Serializes the fields of a frame as a tuple of numbers.
///
/// ```
/// use derrno::{Status, Domain, log::Record};
/// let record = Record::new(Status::new(Domain::ZOOKEEPER, -4), 1234, []);
/// assert_eq!(serde_json::to_string(&record).unwrap(), "[0,9,7,1234]");
/// ```
impl Serialize for Record {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        let mut len = 0;
        self.for_each_field(|_| len += 1);
        let (mut tuple, mut result) = (serializer.serialize_tuple(len)?, Ok(()));
        self.for_each_field(|field| {
            if result.is_ok() {
                result = tuple.serialize_element(&field);
            }
        });
        result.and_then(|()| tuple.end())
    }
}

impl<'de> Deserialize<'de> for Record {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Record, D::Error> {
        deserializer.deserialize_tuple(MAX_FIELDS, RecordVisitor)
    }
}

struct RecordVisitor;

impl<'de> Visitor<'de> for RecordVisitor {
    type Value = Record;

    fn expecting(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("a derrno record")
    }

    fn visit_seq<A: SeqAccess<'de>>(self, mut fields: A) -> Result<Record, A::Error> {
        let shape: u32 = fields
            .next_element()?
            .ok_or_else(|| A::Error::invalid_length(0, &self))?;
        if shape > MAX_SHAPE {
            return Err(A::Error::custom("the record has a newer format"));
        }
        let mut failure = None;
        let next = || {
            fields
                .next_element()
                .map_err(|error| failure = Some(error))
                .ok()?
        };
        Record::from_fields(shape, next)
            .ok_or_else(|| failure.unwrap_or_else(|| A::Error::custom("malformed record")))
    }
}
