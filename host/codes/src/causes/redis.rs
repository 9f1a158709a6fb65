//! Causes of the errors of Redis and Valkey.

use super::{Known, cause, known};

const ACL: &str = "https://redis.io/docs/latest/operate/oss_and_stack/management/security/acl/";
const CONFIG: &str = "https://redis.io/docs/latest/operate/oss_and_stack/management/config/";
const CLUSTER: &str = "https://redis.io/docs/latest/operate/oss_and_stack/reference/cluster-spec/";

#[rustfmt::skip]
pub(super) const CAUSES: &[Known] = &[
    known(&["MISCONF", "MISCONF@1"], "the disk is full or not writable", &[
        cause("the disk is full, or not writable", "df -h, in the folder of CONFIG GET dir", "free space, or correct the folder's rights: the next save that succeeds opens it again",
            "https://redis.io/docs/latest/operate/oss_and_stack/management/persistence/").seen_in(&["not able to persist on disk", "unable to persist"]).perhaps(),
        cause("fork fails for want of memory", "the log says: \"Can't save in background: fork\"", "vm.overcommit_memory=1 of the system",
            "https://redis.io/docs/latest/operate/oss_and_stack/management/admin/"),
        cause("a stranger has changed dir: the server is open", "CONFIG GET dir: /etc or /root", "set a password and bind, and look for what was changed",
            "https://redis.io/docs/latest/operate/oss_and_stack/management/security/"),
    ]),
    known(&["READONLY"], "the client stays with the old primary", &[
        cause("after a failover the client asks the old primary", "INFO replication: role:slave", "connect by Sentinel or the cluster client, which find the new one",
            "https://redis.io/docs/latest/operate/oss_and_stack/management/sentinel/").seen_in(&["read only...sentinel", "sentinel...read only", "failover...read only"]),
        cause("the address is that of a replica or a reader", "INFO replication", "write to the primary's address; after a failover connect anew", CONFIG).seen_in(&["read only"]).perhaps(),
        cause("nobody has set up a replica", "INFO replication: master_host is none of yours",
            "a stranger did: close the port to the internet, set requirepass, then REPLICAOF NO ONE", "https://github.com/redis/docker-library-redis/issues/227"),
    ]),
    known(&["UNBLOCKED"], "", &[
        cause("\"master -> replica\": a failover, or a stranger", "INFO replication: master_host",
            "connect to the new primary; if you have no replicas, set requirepass and close the port", "https://github.com/pretalx/pretalx/issues/1419"),
    ]),
    known(&["OOM", "OOM@1"], "", &[
        cause("the policy is noeviction, and keys never expire", "CONFIG GET maxmemory-policy", "raise maxmemory; only for a mere cache set maxmemory-policy allkeys-lru, which throws keys away",
            "https://redis.io/docs/latest/develop/reference/eviction/").seen_in(&["maxmemory"]).perhaps(),
    ]),
    known(&["NOAUTH"], "", &[
        cause("the client has no password", "redis-cli -a PASSWORD ping", "put it into its address: redis://:PASSWORD@HOST:6379", CONFIG),
        cause("a replica: \"from master\", \"MASTER aborted\"", "", "set masterauth of the replica to the password of its primary", CONFIG),
    ]),
    known(&["WRONGPASS"], "", &[
        cause("a user name is sent to a server that has none", "redis-cli --user default -a PASSWORD ping", "leave the name out, or write default", ACL),
    ]),
    known(&["MOVED"], "each command says so", &[
        cause("a plain client talks to a cluster", "redis-cli -c get KEY succeeds", "use the cluster client: RedisCluster, redis-cli -c", CLUSTER).seen_in(&["moved"]).perhaps(),
    ]),
    known(&["CROSSSLOT"], "", &[
        cause("MGET, a transaction or a script with keys of several nodes", "CLUSTER KEYSLOT KEY", "write the common part in braces: {user1}:a {user1}:b", CLUSTER),
        cause("Bull, BullMQ, Celery, Sidekiq: a queue", "",
            "give the queue a prefix in braces: {queue}; Sidekiq and Celery want a Redis without a cluster", "https://github.com/OptimalBits/bull/blob/develop/PATTERNS.md").seen_in(&["brpoplpush", "bull", "sidekiq", "celery", "resque"]),
    ]),
    known(&["CLUSTERDOWN"], "", &[
        cause("no node has all slots yet, or a primary is away", "CLUSTER INFO: cluster_slots_assigned", "bring the node back; only if it and its keys are gone for good: redis-cli --cluster fix HOST:PORT", CLUSTER),
    ]),
    known(&["LOADING"], "", &[
        cause("it has just started with much data", "INFO persistence: loading_eta_seconds", "harmless: wait; give the client some retries", CONFIG),
    ]),
    known(&["BUSY"], "", &[
        cause("a Lua script without end", "redis-cli ping still says BUSY a minute later", "SCRIPT KILL, then make it shorter", "https://redis.io/docs/latest/develop/programmability/eval-intro/"),
    ]),
    known(&["ERR@16"], "connections are opened and not closed", &[
        cause("a client without a pool, for each request a new one", "CLIENT LIST: the same addr many times", "one pool a process; timeout 300 on the server", "https://redis.io/docs/latest/develop/reference/clients/").seen_in(&["clients reached"]).perhaps(),
    ]),
    known(&["DENIED"], "", &[
        cause("no password is set, and the client is on another machine", "", "set requirepass, and bind the network's address", CONFIG),
    ]),
    known(&["NOGROUP"], "", &[
        cause("the stream was deleted, or the server lost its data", "redis-cli XINFO GROUPS KEY",
            "at each start: XGROUP CREATE KEY GROUP 0 MKSTREAM; 0 delivers old entries again, $ skips them", "https://redis.io/docs/latest/commands/xgroup-create/"),
    ]),
    known(&["BUSYGROUP"], "", &[
        cause("the program makes its group at each start", "",
            "harmless: it is there", "https://redis.io/docs/latest/commands/xgroup-create/").seen_in(&["already exists"]),
    ]),
    known(&["NOPERM"], "", &[
        cause("the user's ACL does not have this command or key", "redis-cli ACL GETUSER NAME",
            "ACL SETUSER NAME +COMMAND ~PREFIX*", ACL),
        cause("Lettuce: \"'hello' command\"", "",
            "ACL SETUSER NAME +hello, or let the client speak RESP2: protocolVersion(ProtocolVersion.RESP2)", "https://github.com/redis/lettuce/issues/1379"),
        cause("\"channels used as arguments\"", "redis-cli ACL GETUSER NAME",
            "allow its channels: ACL SETUSER NAME '&PREFIX*'", ACL),
    ]),
    known(&["ERR@18"], "", &[
        cause("the server is old, or no Redis itself", "redis-cli INFO server",
            "upgrade it; a proxy or a managed service lacks some commands", CONFIG),
        cause("Spring Session: \"keyspace notifications\"", "",
            "set notify-keyspace-events Egx at the server, and give Spring the bean ConfigureRedisAction.NO_OP", "https://docs.spring.io/spring-session/reference/api.html").seen_in(&["notify-keyspace-events"]),
        cause("a hosted Redis: \"command 'CONFIG\"", "", "set it in the provider's console, and let the program leave CONFIG out", CONFIG).seen_in(&["command `config"]).perhaps(),
        cause("it was renamed, so that nobody uses it", "grep ^rename-command redis.conf",
            "use its new name, or do without it: SCAN for KEYS", CONFIG).seen_in(&["command {}keys", "command {}flush"]).perhaps(),
        cause("\"command `$\", \"command '$\"", "", "a piece of another command was read: threads share a connection, or a proxy cuts it; connect anew", "https://github.com/redis/lettuce/issues/2426").perhaps(),
        cause("a module is missing: \"'JSON.\", \"'FT.\", \"'BF.\", \"'TS.\"", "redis-cli MODULE LIST",
            "take Redis 8 or Redis Stack, which have these modules", "https://redis.io/docs/latest/operate/oss_and_stack/stack-with-enterprise/").seen_in(&["`json.", "`ft.", "`bf.", "`ts."]),
        cause("a new client at an old server: \"command 'hello\"", "redis-cli INFO server",
            "upgrade the server to 6, or let the client speak the old protocol: protocol=2", "https://github.com/redis/lettuce/issues/1379").seen_in(&["command {}hello", "with hello command"]),
    ]),
    known(&["NOREPLICAS"], "writes are refused until replicas are back", &[
        cause("replicas are down or too far behind", "INFO replication: slave0 ... lag",
            "bring them up; min-replicas-to-write of the server says how many it wants", CONFIG),
    ]),
    known(&["MASTERDOWN"], "the replica does not find its primary", &[
        cause("the primary is down, or masterauth is wrong", "INFO replication: master_link_status",
            "bring it up, or correct masterauth; replica-serve-stale-data yes answers with old data", CONFIG),
    ]),
    known(&["WRONGTYPE", "WRONGTYPE@1"], "", &[
        cause("another program, or an older release, uses the same key", "redis-cli TYPE KEY",
            "take another key or prefix; delete the old one only if nobody needs it", "https://redis.io/docs/latest/develop/data-types/"),
    ]),
    known(&["NOSCRIPT"], "", &[
        cause("the server was restarted, or another one answers", "",
            "harmless, if the client sends the script again with EVAL, as most do by themselves", "https://redis.io/docs/latest/develop/programmability/eval-intro/"),
    ]),
    known(&["ERR@36"], "", &[
        cause("\"non local key\", in a cluster", "",
            "name all keys in KEYS, and give them a common part in braces: {app}:a", CLUSTER),
        cause("\"-OOM command\": the server is at maxmemory", "INFO memory", "the script is right: raise maxmemory, or delete keys that nobody needs", CONFIG),
        cause("\"-READONLY\": this is a replica", "INFO replication", "the script is right: write to the primary's address; after a failover connect anew", CONFIG),
        cause("\"must be strings or integers\"", "", "the script passes nil or a table: give it all its KEYS and ARGV, and none that is undefined", "https://github.com/taskforcesh/bullmq/issues/1973"),
        cause("Dragonfly: \"undeclared key\"", "", "for BullMQ start it with --cluster_mode=emulated --lock_on_hashtags, and name queues in braces", "https://docs.bullmq.io/guide/redis-tm-compatibility/dragonfly"),
    ]),
    known(&["ERR"], "", &[
        cause("\"allowed in this context\"", "", "a connection that has subscribed can do nothing else: take a second one", "https://redis.io/docs/latest/commands/subscribe/"),
        cause("\"XADD is equal or smaller\"", "", "ids of a stream must rise: give * as the id", "https://redis.io/docs/latest/commands/xadd/"),
        cause("\"Invalid stream ID\"", "", "an id is two numbers, as 1526919030474-0; write * in XADD, > in XREADGROUP, $ for the end", "https://github.com/phpredis/phpredis/pull/1455"),
        cause("\"timeout is not an integer\"", "redis-cli INFO server", "before Redis 6 a command waits whole seconds only: pass an integer, or upgrade", "https://redis.io/docs/latest/commands/blpop/").perhaps(),
        cause("\"requires the key to exist\"", "", "add MKSTREAM to XGROUP CREATE", "https://redis.io/docs/latest/commands/xgroup-create/"),
        cause("\"can't set protected\", \"can't set immutable\"", "", "write it into redis.conf, and restart; if none of you sent it, close the port to strangers", CONFIG),
        cause("\"Slot ... is already busy\"", "", "the node was in a cluster before; only if its keys may go: FLUSHALL, CLUSTER RESET", "https://redis.io/docs/latest/commands/cluster-reset/"),
        cause("Upstash: \"max request... exceeded\"", "", "the plan's limit is reached: send fewer or smaller requests, or take a larger plan", "https://upstash.com/docs/redis"),
        cause("\"Unknown Index name\", \"no such index\"", "", "make the index first: FT.CREATE", "https://redis.io/docs/latest/commands/ft.create/"),
    ]),
    known(&["ERR@19"], "", &[
        cause("\"setinfo\": a new client tells an older server its name", "", "harmless, if the client goes on; else switch that off in it, or upgrade to Redis 7.2", "https://redis.io/docs/latest/commands/client-setinfo/"),
    ]),
    known(&["ERR@17"], "", &[
        cause("\"unauthenticated\"", "", "the server wants a login first: give the client its password", ACL),
        cause("\"invalid bulk length\"", "", "a value is over proto-max-bulk-len, 512 MB: split it; else threads share one connection", CONFIG).perhaps(),
        cause("threads share one connection", "", "give each its own, from a pool", "https://github.com/redis/jedis/issues/1184").seen_in(&["expected '$'", "jedis...protocol error: invalid"]).perhaps(),
    ]),
    known(&["ERR@41", "ERR@42"], "", &[
        cause("the client sends a password, and the server has none", "redis-cli CONFIG GET requirepass",
            "take it out of the client's address, or set requirepass in the server", CONFIG),
    ]),
    known(&["ERR@20"], "", &[
        cause("\"'auth' command\": an old server", "redis-cli INFO server",
            "it knows no user names: leave the user out of the client's address", ACL),
        cause("\"'hset' command\"", "redis-cli INFO server", "before version 4, as the old Redis for Windows, HSET takes one field: upgrade the server", "https://redis.io/docs/latest/commands/hset/").perhaps(),
    ]),
];
