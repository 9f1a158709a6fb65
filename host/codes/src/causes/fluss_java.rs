//! Causes of the exceptions of Apache Fluss.

use super::fluss::OPTIONS;
use super::{Known, cause, known};

#[rustfmt::skip]
pub(super) const CAUSES: &[Known] = &[
    known(&["FlussException", "FlussRuntimeException"], "", &[
        cause("a server did not start: \"Failed to start the\"", "",
            "the exceptions below it say why: correct server.yaml, or free its port or directory", "https://fluss.apache.org/docs/maintenance/configuration/"),
        cause("\"Failed to update metadata\": a server does not answer", "", "start it, or correct its advertised.listeners; after servers got new addresses restart the client",
            "https://github.com/apache/fluss/issues/2097").perhaps(),
        cause("a lookup asks for a partition that is not there", "", "create the partition, or upgrade Fluss: newer releases answer with no row",
            "https://github.com/apache/fluss/issues/1317").seen_in(&["update metadata ... checkAndUpdatePartitionMetadata"]).perhaps(),
    ]),
    known(&["BufferExhaustedException"], "", &[
        cause("\"max blocking time\": the servers do not take what waits", "", "look at the tablet servers; then raise client.writer.buffer.memory-size", OPTIONS),
    ]),
    known(&["IllegalConfigurationException", "EndpointNotAvailableException"], "", &[
        cause("\"must be set\"", "", "write the setting that the text names into server.yaml, or FLUSS_PROPERTIES of the container", OPTIONS),
        cause("\"listener name\"", "", "give all servers the same names in bind.listeners, and one of them as internal.listener.name", OPTIONS),
    ]),
    known(&["CorruptIndexException"], "", &[
        cause("\"remote-log-index-cache\"", "", "stop the server, and move that directory away: it is only a copy; upgrade Fluss", "https://github.com/apache/fluss/issues/561"),
    ]),
];
