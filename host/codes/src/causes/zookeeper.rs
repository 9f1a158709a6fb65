//! Causes of the codes of ZooKeeper.

use super::{Cause, Known, cause, gone, known};

const ADMIN: &str = "https://zookeeper.apache.org/doc/current/zookeeperAdmin.html";
const PROGRAMMER: &str = "https://zookeeper.apache.org/doc/current/zookeeperProgrammers.html";
const SERVER: &str =
    "apache/zookeeper: zookeeper-server/src/main/java/org/apache/zookeeper/server/ZooKeeperServer.java";

const SLOW_DISK: Cause = cause(
    "writes are slow, reads are not",
    "the servers' log says \"fsync-ing the write ahead log\"",
    "give dataLogDir of the servers a disk of its own",
    ADMIN,
)
.seen_in(&["operation timeout (no response)"])
.perhaps();

#[rustfmt::skip]
pub(super) const CAUSES: &[Known] = &[
    known(&["CONNECTIONLOSS"], "no server answers, or the answer is too large; the client goes on trying", &[
        cause("no server listens there", "echo srvr | nc HOST 2181",
            "start it, or correct the address: the client port, not 2888 or 3888; in a container not localhost", ADMIN).seen_in(&["connection refused", "econnrefused", "refused to accept the client"]),
        cause("no server that has a majority is reached", "echo srvr | nc HOST 2181",
            "if it stays, start a majority of ZooKeeper, or correct address and TLS in the program", "https://github.com/apache/pulsar/issues/10388")
            .seen_in(&["= connectionloss", "retry gave up", "(disconnected)", "state:disconnected", "retcode=-4", "connection time-out", "waiting to connect", "could not connect to a server"]).perhaps(),
        cause("no session yet: \"Session 0x0 for\"", "echo srvr | nc HOST 2181",
            "start ZooKeeper, a majority of it, or correct its address in the program", ADMIN).seen_in(&["zookeeper not connected"]).perhaps(),
        cause("the server's name has no address here", "getent hosts NAME", "correct it; in a container give the service's name, in the same network", ADMIN)
            .seen_in(&["session 0x0 for...unknownhost", "session 0x0 for...not resolvable", "session 0x0 for...unresolvedaddress"]),
        cause("the server hangs up on a new client", "the last lines in the server's log", "use one client for each process, or raise maxClientCnxns; else it has no majority, or wants TLS", ADMIN)
            .seen_in(&["session 0x0 for...reset by peer", "session 0x0 for...broken pipe"]).perhaps(),
        cause("this server sees no majority", "srvr says \"not currently serving requests\"",
            "bring up a majority of the ensemble; if they run, open ports 2888 and 3888 between them", SERVER).seen_in(&["zookeeperserver not running", "not currently serving requests", "instance is not currently serving", "server is not active yet", "probably it's under high load"]),
        cause("\"Packet len ... is out of range\": the answer is too large", "",
            "raise -Djute.maxbuffer in the client, and on the servers", "https://github.com/apache/pulsar/issues/24382"),
        cause("\"Unable to read additional data from client\"", "",
            "harmless: a client or a probe has gone without closing its session", SERVER),
        cause("the server's log says \"Cannot open channel to\"", "echo srvr | nc THAT_SERVER 2181",
            "bring it up (harmless while all start); if it runs: open port 3888, set quorumListenOnAllIPs=true", ADMIN),
        cause("zkServer.sh status: \"Error contacting service\"", "echo srvr | nc HOST 2181",
            "this server has ended, or has no majority yet: start the others; the newest file in logs says why", ADMIN),
        cause("a follower does not get the leader's data in time", "", "raise initLimit on all servers; keep fewer nodes, and look at the leader's disk", ADMIN)
            .seen_in(&["when following the leader...timed out...withleader"]).perhaps(),
        cause("Go: the session timeout is a number without a unit", "",
            "write 10*time.Second: a bare 10 is ten nanoseconds", "https://github.com/samuel/go-zookeeper/issues/200").seen_in(&["authentication failed: write tcp...i/o timeout"]),
        cause("one server does not know the name of another", "getent hosts NAME",
            "correct server.N in zoo.cfg, or start that container in the same network; harmless while all start", ADMIN).seen_in(&["cannot open channel to...unknownhostexception"]),
        cause("\"when following the leader\", \"while sock still open\"", "",
            "the servers lost each other, and elect anew; if it stays, look at network, disk and syncLimit", ADMIN).seen_in(&["exception in learnerhandler"]),
        cause("only large writes fail", "the server's log says \"Len error\"",
            "write less than 1 MB, or raise -Djute.maxbuffer on servers and clients", ADMIN).seen_in(&["close of session...len error"]),
        cause("the server hangs up at each request that is too large", "the last lines in the server's log",
            "write less than 1 MB, or raise -Djute.maxbuffer on all; if it comes once, the server was restarted", ADMIN)
            .seen_in(&["broken pipe", "broken pipe...= connectionloss", "connectionloss for /configs/"]).perhaps(),
        cause("Curator: \"for connection string\"", "echo srvr | nc HOST 2181",
            "no server of that list answers: start it, or correct the list; Curator tries on by itself", "https://github.com/apache/curator/issues/1276"),
        cause("the server's log says \"Too many connections from\"", "",
            "use one client for each process, or raise maxClientCnxns of the servers", ADMIN),
        cause("\"Unreasonable length\": a node or an answer is too large", "",
            "raise -Djute.maxbuffer where the line is printed; keep it the same on all servers", ADMIN).seen_in(&["when following the leader...unreasonable length"]),
        cause("the server's log says \"client must try another server\"", "",
            "a server has lost data: restore its dataDir; if the loss is wanted, restart the clients", SERVER),
        cause("the length in the log is 1213486160", "",
            "these are the letters HTTP: it is the port of a web server, give that of ZooKeeper",
            "https://github.com/shayhatsor/zookeeper/issues/48"),
        cause("ClickHouse: \"is in readonly mode\"", "SELECT * FROM system.replicas WHERE is_readonly",
            "bring Keeper up; if it has lost its data: SYSTEM RESTORE REPLICA",
            "https://clickhouse.com/docs/sql-reference/statements/system"),
        cause("Curator: \"State change: SUSPENDED\"", "", "it connects again by itself; until RECONNECTED do no work that needs a lock",
            "https://curator.apache.org/docs/errors").seen_in(&["zookeeper suspended"]),
        cause("\"connecting to ZooKeeper\", \"connect to ZooKeeper\"", "echo srvr | nc HOST 2181",
            "start a majority of ZooKeeper, or correct its address in the program", ADMIN).seen_in(&["for connection to zookeeper"]),
        cause("Kafka: \"while in state: CONNECTING\"", "echo srvr | nc HOST 2181",
            "start a majority of ZooKeeper, or correct zookeeper.connect of the broker", ADMIN),
        cause("\"failed after...attempts\", \"zoo keeper disconnected\"", "echo srvr | nc HOST 2181",
            "bring a majority of ZooKeeper up; if it is up, its disk is too slow", ADMIN),
        cause("the log says \"have not heard from server in\"", "the servers' log says \"fsync-ing the write ahead log\"",
            "if the server is up: shorten the program's pauses, or ask for a longer session timeout", ADMIN).seen_in(&["session timed out, have not heard from"]).perhaps(),
        cause("no server has ever answered", "echo srvr | nc HOST 2181",
            "correct the address, or let the firewall pass port 2181", ADMIN)
            .seen_in(&["session timed out, have not heard from server in {} for sessionid 0x0", "session timed out, have not heard from server in {} for session id 0x0"]).perhaps(),
        cause("\"likely server has closed socket\"", "echo srvr | nc HOST 2181",
            "the server has no majority, refuses this address, or wants TLS: its log says which", ADMIN),
        cause("Netty: the server closes, mostly at the handshake of TLS", "the last lines in the server's log",
            "give secureClientPort, -Dzookeeper.client.secure=true, and a key and trust store that fit", ADMIN)
            .seen_in(&["channel for sessionid 0x0 is lost"]).perhaps(),
        cause("HBase: \"ConnectionLoss for /hbase\"", "echo srvr | nc HOST 2181",
            "start ZooKeeper, or set hbase.zookeeper.quorum in the client's hbase-site.xml: else it is localhost", "https://hbase.apache.org/book.html").perhaps(),
        cause("ClickHouse: \"handshake from ZooKeeper\"", "echo srvr | nc HOST 2181",
            "ZooKeeper closes the connection: bring a majority up, or raise maxClientCnxns; ClickHouse tries on", "https://github.com/ClickHouse/ClickHouse/issues/18227"),
        cause("ClickHouse: \"Coordination\"", "echo srvr | nc KEEPER 2181",
            "look at Keeper's majority and disk; repeat only the very same INSERT, with insert_deduplicate on", "https://github.com/ClickHouse/ClickHouse/issues/43402").perhaps(),
        cause("Solr: \"load collection from ZK\"", "echo srvr | nc HOST 2181",
            "the request is not to blame: bring ZooKeeper up; if its servers were replaced, restart Solr", "https://github.com/hybox/aws/issues/166"),
    ]),
    known(&["SESSIONEXPIRED", "UNKNOWNSESSION"], "the program stands still too long, again and again", &[
        cause("the program paused: garbage collection, a suspended machine", "the client's log says \"have not heard from server in\"",
            "shorten the pauses, or ask for a longer session timeout in the client", "https://github.com/dCache/dcache/issues/5253")
            .seen_in(&["has expired", "= session expired", "expired by the server", "change: lost", "state:expired", "expired_session", "expired event", "expiredexception: session expired either"]).perhaps(),
        cause("the server's log: \"Expiring session\"", "", "that client has ended without close(), or stood still; only if it still runs: raise its timeout", PROGRAMMER),
        cause("the timeout in force is shorter than the one asked for", "the client's log says \"negotiated timeout\"",
            "raise maxSessionTimeout of the servers (20 times tickTime by default)", ADMIN),
        SLOW_DISK,
        cause("\"received expired from\", \"invoking shutdown service\"", "the program's log says \"have not heard from server in\"",
            "the server has ended itself: restart it; shorten its pauses, or raise its session timeout", "https://hbase.apache.org/book.html"),
        cause("HBase: a region server or the master paused", "its log says \"Detected pause in JVM\"",
            "start it again: it has ended itself; shorten its pauses, or raise zookeeper.session.timeout", "https://hbase.apache.org/book.html").seen_in(&["regionserver", "regionserver...= session expired", "session expired for /hbase/rs", "session expired for /hbase/master"]),
        cause("ClickHouse: \"KEEPER_EXCEPTION\"", "echo srvr | nc KEEPER 2181",
            "it opens another itself; look at Keeper; repeat only the very same INSERT, with insert_deduplicate", "https://github.com/ClickHouse/ClickHouse/issues/43402"),
    ]),
    known(&["OPERATIONTIMEOUT", "REQUESTTIMEOUT"], "the servers are overloaded, or their disk is", &[
        SLOW_DISK,
        cause("C client: the server is away, or the program stood still", "echo srvr | nc HOST 2181",
            "it connects again; if it comes often, look at network and load, or ask for a longer session timeout", "https://github.com/yfinkelstein/node-zookeeper/issues/80")
            .seen_in(&["retcode=-7"]).perhaps(),
        cause("many requests wait", "echo srvr | nc HOST 2181 shows Outstanding over 0",
            "send fewer requests, or give the servers more processor and memory", ADMIN),
    ]),
    known(&["AUTHFAILED"], "the login is wrong: no repeat helps", &[
        cause("\"No JAAS configuration section named 'Client'\"", "",
            "if ZooKeeper has no login: -Dzookeeper.sasl.client=false; else add a section Client to the JAAS file",
            "apache/zookeeper: zookeeper-server/src/main/java/org/apache/zookeeper/client/ZooKeeperSaslClient.java"),
        cause("Java: the JAAS file has no section Client, or a wrong one", "the lines before it in the log",
            "give it the servers' user and password; if they have no login: -Dzookeeper.sasl.client=false",
            "https://github.com/IBM/event-streams/issues/24").seen_in(&["] auth failed", "connectionstate", "zookeeper server[", "using login context", "(authfailed)", "state:authfailed", "sasltoken is null"]).perhaps(),
        cause("Kerberos: the ticket has run out or names another host", "klist",
            "get a new ticket; the server's principal is zookeeper/HOST by default",
            "https://cwiki.apache.org/confluence/display/ZOOKEEPER/Client-Server+mutual+authentication").seen_in(&["gss initiate failed"]).perhaps(),
        cause("the servers do not know the scheme", "grep 'No authentication provider' on the servers",
            "set authProvider.sasl (or the scheme's own) on every server", ADMIN),
    ]),
    known(&["SESSIONCLOSEDREQUIRESASLAUTH"], "the client does not log in: no repeat helps", &[
        cause("the servers take no client without a login", "",
            "give the client credentials; the servers' settings are enforce.auth.enabled and enforce.auth.schemes", ADMIN),
    ]),
    known(&["NOAUTH"], "the ACL refuses you: no repeat helps", &[
        cause("the node belongs to another user", "zkCli.sh -server HOST:2181 getAcl PATH",
            "log in as that user (addauth, or a section Client in the JAAS file), or let it change the ACL", PROGRAMMER).seen_in(&["= noauth"]).perhaps(),
        cause("the owner's password is lost", "",
            "log in as super: DigestAuthenticationProvider.superDigest of the servers", ADMIN),
    ]),
    known(&["INVALIDACL"], "", &[
        cause("the ACL has the scheme auth, and the client is not logged in", "", "call addauth before; Kafka with zookeeper.set.acl needs a section Client in its JAAS file", PROGRAMMER)
            .seen_in(&["invalidacl for"]).perhaps(),
        cause("the ACL has the scheme sasl, which the servers do not have", "",
            "set authProvider.sasl on every server", ADMIN),
    ]),
    known(&["NONODE"], "", &[
        cause("HBase: \"should have been written by the master\"", "zkCli.sh -server HOST:2181 ls /",
            "the master is not up yet, or zookeeper.znode.parent differs between client and servers", "https://hbase.apache.org/book.html"),
        gone(PROGRAMMER, &[
            "zookeeper.ZooKeeper.delete(", "self.delete_async(", ".delete({}   File {}/kazoo/",
            "delete {}/{}: zk: node does not", "zookeeper: delete {}: no node",
        ]),
        cause("the server's log: \"Got user-level KeeperException\"", "", "harmless, if that program goes on: it asks whether the node is there",
            "https://github.com/wso2/product-ei/issues/3931"),
        cause("the parent is missing: create makes one node, not the path", "zkCli.sh -server HOST:2181 ls /",
            "create the parents first", PROGRAMMER),
        cause("the address ends in a path, as in zk1:2181/app", "zkCli.sh -server HOST:2181 ls /",
            "create that node once, connected without the path", PROGRAMMER),
        cause("everything is missing", "zkCli.sh -server HOST:2181 ls /",
            "another ensemble, or dataDir was on no lasting volume: correct the address, or restore it", ADMIN),
        cause("HBase: \"for /hbase\"", "zkCli.sh -server HOST:2181 ls /hbase",
            "start HBase's master; give client and servers the same zookeeper.znode.parent", "https://hbase.apache.org/book.html").seen_in(&["hbase-client", "hbase client"]),
        cause("Solr: \"for /configs/\"", "zkCli.sh -server HOST:2181 ls /",
            "upload the configuration: solr zk upconfig -n NAME -d DIR, with the path that ZK_HOST has", ADMIN).perhaps(),
        cause("Kafka: \"for /brokers\"", "zkCli.sh -server HOST:2181 ls /brokers/ids",
            "no broker or topic of this name is registered there: start it, or correct zookeeper.connect", ADMIN),
        cause("ClickHouse: \"will be in readonly mode\"", "SELECT * FROM system.replicas WHERE is_readonly",
            "Keeper lacks this replica: correct the section zookeeper; if it lost data: SYSTEM RESTORE REPLICA", "https://github.com/ClickHouse/ClickHouse/issues/47879").perhaps(),
        cause("ClickHouse: \"/clickhouse/\"", "SELECT * FROM system.replicas WHERE is_readonly",
            "another replica was faster, and it is tried again; if it stays readonly: SYSTEM RESTORE REPLICA", "https://github.com/ClickHouse/ClickHouse/issues/43402").perhaps(),
    ]),
    known(&["APIERROR"], "", &[
        cause("what answers is no ZooKeeper, but zetcd or another stand-in", "echo srvr | nc HOST 2181", "it lacks this operation: use ZooKeeper itself",
            "https://github.com/etcd-io/zetcd"),
    ]),
    known(&["NODEEXISTS"], "two programs use one name", &[
        cause("right after a restart: the old session still owns it", "zkCli.sh -server HOST:2181 stat PATH shows ephemeralOwner",
            "wait for the session timeout; close the client when the program ends", PROGRAMMER),
        cause("Kafka: it was restarted within its session", "zkCli.sh -server HOST:2181 get /brokers/ids/N",
            "wait zookeeper.session.timeout.ms, and start it again; if it stays, two brokers have one broker.id", "https://github.com/apache/kafka/pull/5575")
            .seen_in(&["/brokers/ids", "checkedephemeral", "registerbroker"]).perhaps(),
        cause("two instances have one id, such as broker.id", "zkCli.sh -server HOST:2181 get PATH",
            "give each an id of its own", "https://github.com/apache/kafka/pull/5575"),
        cause("the node was to be made if it is missing", "", "harmless: it is there", PROGRAMMER),
        cause("the server's log: \"Got user-level KeeperException\"", "", "harmless, if that program goes on: it makes sure that the node is there",
            "https://github.com/wso2/product-ei/issues/3931"),
    ]),
    known(&["BADVERSION"], "two programs write the same node in turn", &[
        cause("somebody else wrote it in between", "zkCli.sh -server HOST:2181 stat PATH shows dataVersion",
            "read again and repeat the change", PROGRAMMER),
    ]),
    known(&["NOTEMPTY"], "", &[
        cause("the node has children", "zkCli.sh -server HOST:2181 ls PATH", "deleteall PATH, if they may go too", PROGRAMMER),
    ]),
    known(&["UNIMPLEMENTED"], "", &[
        cause("newer than the server, as Curator 4 with ZooKeeper 3.4", "echo srvr | nc HOST 2181 shows the version",
            "upgrade the servers, or take the client of their version", "https://curator.apache.org/zk-compatibility.html")
            .seen_in(&["= unimplemented for"]).perhaps(),
        cause("a node with a TTL was to be made", "",
            "set zookeeper.extendedTypesEnabled=true on every server", ADMIN),
    ]),
    known(&["RECONFIGDISABLED"], "", &[
        cause("it is off by default", "", "set reconfigEnabled=true on every server", ADMIN),
    ]),
    known(&["NOTREADONLY"], "this server sees no majority", &[
        cause("the server is cut off from the others", "echo srvr | nc HOST 2181 shows Mode: read-only",
            "mend its network, or bring up the others", ADMIN),
    ]),
    known(&["QUOTAEXCEEDED"], "", &[
        cause("a quota was set on a node above", "zkCli.sh -server HOST:2181 listquota PATH",
            "delete nodes, or raise it with setquota; enforceQuota of the servers makes it hard", ADMIN),
    ]),
    known(&["THROTTLEDOP"], "more comes than the servers can do", &[
        cause("the request waited too long in the server's queue", "echo srvr | nc HOST 2181 shows Outstanding",
            "send fewer requests; the servers' limit is zookeeper.throttled_op_wait_time", ADMIN),
    ]),
    known(&["DATAINCONSISTENCY"], "the server does not start: copy its dataDir before anything else", &[
        cause("\"No snapshot found, but there are log entries\"", "ls DATA_DIR/version-2",
            "only after an upgrade from 3.4: snapshot.trust.empty=true, once; else dataDir lost files: restore it", ADMIN),
        cause("\"older than the last zxid\", \"less than the current epoch\"", "ls -l DATA_DIR/version-2",
            "only if a majority runs without it: move version-2 away, and the server copies it from the others", ADMIN),
        cause("\"Unable to load database on disk\"", "ls -l DATA_DIR/version-2",
            "only if a majority runs without it: move version-2 away, and it is copied; else restore a backup", ADMIN)
            .seen_in(&["failed to process transaction type", "has invalid magic number", "(next log) for type"]),
        cause("a file is empty or cut off, as after a full disk", "find DATA_LOG_DIR/version-2 -size 0",
            "make room, back up version-2, move only log.* of 0 bytes out of it; if none, resync or restore it", "https://github.com/apache/zookeeper/pull/2141")
            .seen_in(&["java.io.EOFException", "unable to load database on disk...java.io.EOFException"]),
        cause("the data are sound, and one entry is over the limit", "", "start the server with a higher -Djute.maxbuffer, the same on all; delete nothing", ADMIN)
            .seen_in(&["unable to load database on disk...unreasonable length"]),
        cause("the data are sound, and the server may not use them", "ls -l DATA_DIR/version-2", "chown -R dataDir and dataLogDir to its user", ADMIN)
            .seen_in(&["unable to load database on disk...permission denied"]),
        cause("the disk is full", "df DATA_DIR", "make room, but not by deleting the newest logs; then set autopurge.purgeInterval in zoo.cfg", ADMIN)
            .seen_in(&["unable to load database on disk...no space left"]),
    ]),
    known(&["BADARGUMENTS"], "", &[
        cause("\"not in the peer list\", \"myid file is missing\"", "cat DATA_DIR/myid; grep ^server zoo.cfg",
            "write this server's number into dataDir/myid; the number in myid needs a line server.N in zoo.cfg", ADMIN),
        cause("\"Address unresolved\"", "getent ahosts NAME", "the name of another server has no address: correct zoo.cfg or DNS", ADMIN),
        cause("ClickHouse: \"No hosts passed\"", "", "name the servers in the section zookeeper of its configuration",
            "https://github.com/ClickHouse/ClickHouse/issues/32778"),
        cause("\"Invalid config\"", "the line after it in the log", "correct zoo.cfg", ADMIN),
        cause("\".cfg file is missing\"", "", "copy conf/zoo_sample.cfg to conf/zoo.cfg, or correct the path that the server is given", ADMIN)
            .seen_in(&[".properties file is missing"]),
        cause("\"does not have the form\"", "", "write server.N=HOST:2888:3888;2181; before 3.5 leave ;2181 out", ADMIN),
        cause("the path is malformed", "", "begin it with one /, and end it without; in the address it comes once, last: zk1:2181,zk2:2181/app", PROGRAMMER)
            .seen_in(&["path must start with", "path must not end with", "invalid path string", "path length must be", "path cannot be null"]),
        cause("\"HostProvider may not be empty\"", "getent hosts NAME", "the list of servers is empty, or no name of it has an address: correct it in the program", PROGRAMMER),
    ]),
    known(&["NEWCONFIGNOQUORUM"], "", &[
        cause("most servers of the new list are not up", "echo srvr | nc HOST 2181 on each",
            "start them and let them follow, then reconfigure",
            "https://github.com/pravega/zookeeper-operator/issues/92"),
    ]),
    known(&["SESSIONMOVED"], "", &[
        cause("the client has just changed to another server", "", "harmless: it goes on there", PROGRAMMER),
    ]),
];
