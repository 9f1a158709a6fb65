//! Causes of the error codes of Apache Fluss.

use super::{Known, cause, gone, known};

pub(super) const OPTIONS: &str =
    "apache/fluss: fluss-common/src/main/java/org/apache/fluss/config/ConfigOptions.java";

#[rustfmt::skip]
pub(super) const CAUSES: &[Known] = &[
    known(&["SCHEMA_NOT_EXIST"], "", &[
        cause("a server does not start: it has data of a dropped table", "the last directory in the server's log",
            "move that table's directory out of data.dir, then start; releases after 0.7 do it themselves",
            "https://github.com/apache/fluss/issues/1486").seen_in(&["start TabletServer", "start the TabletServer"]),
    ]),
    known(&["UNKNOWN_TABLE_OR_BUCKET_EXCEPTION"], "the table or partition was dropped, and the program still reads it", &[
        cause("right after a partition or table was made", "", "harmless: the client asks for its place again",
            "https://github.com/apache/fluss/issues/344"),
        cause("the table was dropped while a scanner reads it", "", "stop that scanner: it warns for ever",
            "https://github.com/apache/fluss/issues/2301"),
    ]),
    known(&["PARTITION_NOT_EXISTS"], "", &[
        cause("a lookup for a day that has no partition, or no more", "",
            "take it as no row; newer releases answer so", "https://github.com/apache/fluss/issues/1317"),
        cause("an old partition was dropped by itself", "SHOW PARTITIONS NAME", "raise table.auto-partition.num-retention; what was dropped is gone", OPTIONS),
    ]),
    known(&["NETWORK_EXCEPTION"], "no server of Fluss can be reached", &[
        cause("no tablet server is up", "the log of a tablet server",
            "start them; after they were all away, restart the client too", "https://github.com/apache/fluss/issues/605")
            .seen_in(&["no alive tablet server", "available tablet server", "alive tablet server is empty"]),
        cause("the server is down, or gives an address that is not reached", "nc -vz HOST PORT",
            "correct bootstrap.servers; set advertised.listeners in server.yaml to an address that clients reach", OPTIONS)
            .seen_in(&["initialize fluss", "disconnected from", "is disconnected"]).perhaps(),
    ]),
    known(&["TABLE_NOT_EXIST"], "", &[
        cause("the client has no metadata of it", "",
            "ask again after some seconds; if it stays, create the table or correct its name", "https://github.com/apache/fluss/issues/2014").seen_in(&["not found in cluster"]),
        gone("apache/fluss: fluss-client/src/main/java/org/apache/fluss/client/admin/Admin.java", &[
            "MetadataManager.dropTable(", "FlinkCatalog.dropTable(",
        ]),
    ]),
    known(&["NOT_LEADER_OR_FOLLOWER", "LEADER_NOT_AVAILABLE_EXCEPTION"], "a tablet server does not get ready, or the client asks an old address", &[
        cause("a tablet server has restarted, and reads its log", "the log of that tablet server",
            "wait: minutes for a large table; the client asks again by itself", "https://github.com/apache/fluss/issues/4149")
            .seen_in(&["leader not", "not_leader", "notleader"]).perhaps(),
        cause("it stays after servers got new addresses", "",
            "restart the client: it keeps the old connection", "https://github.com/apache/fluss/issues/4256"),
    ]),
    known(&["OUT_OF_ORDER_SEQUENCE_EXCEPTION"], "the server no longer knows what this writer sent before", &[
        cause("a tablet server was lost with what the writer had sent", "SHOW CREATE TABLE NAME: table.replication.factor",
            "restart the job that writes, from its checkpoint; give tables three replicas, and upgrade Fluss", "https://github.com/apache/fluss/issues/589")
            .seen_in(&["Out of order batch sequence"]).perhaps(),
        cause("\", -1 (current batch seq.)\": the server forgot the writer", "",
            "upgrade Fluss; raise server.writer-id.expiration-time; restart a job that writes from its checkpoint", "https://github.com/apache/fluss/issues/1383")
            .seen_in(&["Out of order batch sequence ... -1 (current"]),
    ]),
    known(&["AUTHORIZATION_EXCEPTION"], "the user lacks the right: no repeat helps", &[
        cause("no ACL allows it: \"have no authorization\"", "CALL sys.list_acl(resource => 'ANY')",
            "let an administrator add it: CALL sys.add_acl(...)", "https://fluss.apache.org/docs/security/authorization/"),
    ]),
    known(&["UNKNOWN_SERVER_ERROR"], "", &[
        cause("a cached index is damaged", "", "stop that server, and move its remote-log-index-cache away: it is only a copy", "https://github.com/apache/fluss/issues/1716")
            .seen_in(&["CorruptIndexException ... remote-log-index-cache"]),
        cause("the server met a fault of its own", "the log of the tablet server, at the same second",
            "its trace names the fault: a missing jar, the remote storage; else upgrade the servers", "https://github.com/apache/fluss/pull/303").seen_in(&["error message: java.lang", "unknownserverexception: java"]).perhaps(),
    ]),
    known(&["AUTHENTICATE_EXCEPTION"], "", &[
        cause("the client does not log in as this listener asks", "",
            "set client.security.protocol = SASL, and client.security.sasl.mechanism, .username and .password", OPTIONS)
            .seen_in(&["has not completed authentication", "protocol not match", "while protocol of client"]),
    ]),
    known(&["SECURITY_DISABLED_EXCEPTION"], "", &[
        cause("\"No Authorizer\"", "", "set authorizer.enabled: true and super.users in server.yaml; then all others need an ACL", OPTIONS),
    ]),
    known(&["SECURITY_TOKEN_EXCEPTION"], "", &[
        cause("\"Region is not set\"", "", "set s3.region in server.yaml", "apache/fluss: fluss-filesystems/fluss-fs-s3/src/main/java/org/apache/fluss/fs/s3/token/S3DelegationTokenProvider.java"),
        cause("S3 gives no token by STS, as with MinIO or a role", "", "correct the keys in server.yaml, or set s3.assumed.role.arn and s3.assumed.role.sts.endpoint",
            "https://github.com/apache/fluss/pull/3424").seen_in(&["SecurityTokenService"]).perhaps(),
    ]),
    known(&["INVALID_REPLICATION_FACTOR"], "", &[
        cause("\"larger than available\"", "", "start more tablet servers, or lower table.replication.factor; with 0 look why none has started", OPTIONS),
    ]),
    known(&["NOT_ENOUGH_REPLICAS_EXCEPTION", "NOT_ENOUGH_REPLICAS_AFTER_APPEND_EXCEPTION", "REQUEST_TIME_OUT"], "", &[
        cause("a tablet server with a replica is down, or behind", "",
            "start it; table.replication.factor must be at least log.replica.min-in-sync-replicas-number", OPTIONS).seen_in(&["current ISR", "enough"]).perhaps(),
        cause("the servers or their disks are too slow", "", "look at their load; raise client.request-timeout", OPTIONS).seen_in(&["request_time_out"]).perhaps(),
    ]),
    known(&["PARTITION_MAX_NUM_EXCEPTION", "BUCKET_MAX_NUM_EXCEPTION"], "", &[
        cause("\"number of partitions\"", "", "raise max.partition.num in server.yaml, or partition by a key with fewer values", OPTIONS),
        cause("too many buckets", "", "lower bucket.num of the table, or raise max.bucket.num in server.yaml", OPTIONS).seen_in(&["bucket"]),
    ]),
    known(&["INVALID_TABLE_EXCEPTION", "INVALID_ALTER_TABLE_EXCEPTION", "LAKE_STORAGE_NOT_CONFIGURED_EXCEPTION"], "", &[
        cause("\"doesn't enable datalake\"", "", "set datalake.format and its warehouse in server.yaml of all servers, and restart them", OPTIONS),
        cause("\"not supported to alter\"", "", "this is fixed when the table is made: make a new table, and copy the rows with INSERT INTO", OPTIONS),
    ]),
    known(&["INVALID_TARGET_COLUMN"], "", &[
        cause("\"to be nullable\"", "", "write all columns, or make the table without NOT NULL outside of its key", "https://fluss.apache.org/docs/table-design/table-types/pk-table/"),
    ]),
    known(&["LOG_OFFSET_OUT_OF_RANGE_EXCEPTION"], "", &[
        cause("the reader was away for longer than table.log.ttl", "", "raise that; start the job without its state: it misses what has expired, and may write rows twice",
            "https://github.com/apache/fluss/pull/737").seen_in(&["out of range"]).perhaps(),
        cause("once, while servers restart or move a segment", "", "start it again from its checkpoint; upgrade Fluss", "https://github.com/apache/fluss/issues/4247"),
    ]),
    known(&["KV_SNAPSHOT_NOT_EXIST"], "", &[
        cause("it was deleted while a slow job still read it", "", "raise kv.snapshot.num-retained in server.yaml; start the job anew, which may write rows twice",
            "https://github.com/apache/fluss/issues/2512").seen_in(&["snapshot", "/snap-", "/shared/"]).perhaps(),
        cause("remote.data.dir is a directory of one machine", "", "make it a storage that all servers and clients reach: S3, HDFS, one shared volume", OPTIONS)
            .seen_in(&["FileNotFoundException: /", "FileNotFoundException: File file:"]).perhaps(),
    ]),
    known(&["CORRUPT_MESSAGE"], "", &[
        cause("\"Unexpected EOF\": two scanners fetch one remote segment", "", "read again; upgrade the client", "https://github.com/apache/fluss/issues/3815").perhaps(),
    ]),
    known(&["PARTITION_SPEC_INVALID_EXCEPTION"], "", &[
        cause("\"out-of-date\"", "", "the row is older than the partitions that are kept: raise table.auto-partition.num-retention", OPTIONS),
    ]),
    known(&["DISK_WRITE_LOCKED"], "", &[
        cause("the disk is fuller than server.data-disk.write-limit-ratio", "df DATA_DIR", "make room, or add a tablet server; delete no file of data.dir", OPTIONS)
            .seen_in(&["disk"]),
    ]),
];
