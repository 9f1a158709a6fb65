//! Causes of errno, by the call that failed.

use super::{Cause, Known, cause, gone, known};

const TCP: &str = "https://man7.org/linux/man-pages/man7/tcp.7.html";
const IP: &str = "https://docs.kernel.org/networking/ip-sysctl.html";
const CONNECT: &str = "https://man7.org/linux/man-pages/man2/connect.2.html";
const OPEN: &str = "https://man7.org/linux/man-pages/man2/open.2.html";
const BIND: &str = "https://man7.org/linux/man-pages/man2/bind.2.html";
const EXEC: &str = "https://man7.org/linux/man-pages/man2/execve.2.html";
const INOTIFY: &str = "https://man7.org/linux/man-pages/man7/inotify.7.html";
const WINDOWS: &str = "https://learn.microsoft.com/en-us/windows/win32/debug/system-error-codes--0-499-";
const RUN: &str = "https://docs.docker.com/engine/containers/run/";
const TLS: &str = "https://www.rfc-editor.org/rfc/rfc8446.html#section-5.1";
const HTTP: &str = "https://www.rfc-editor.org/rfc/rfc9112.html#section-2.1";

const PORTS_USED_UP: Cause = cause(
    "at connect: the local ports are used up",
    "ss -s shows thousands in timewait",
    "reuse connections (keep-alive, a pool); widen net.ipv4.ip_local_port_range",
    IP,
)
.seen_in(&["connect: cannot assign", "connectex: only one usage", "in use: connect", "noroutetohost"])
.perhaps();
const IDLE: Cause = cause(
    "after minutes without data",
    "",
    "a firewall or balancer drops idle connections: keepalive, or an idle timeout, below its time",
    "https://github.com/confluentinc/librdkafka/pull/3289",
);

#[rustfmt::skip]
const NO_IPV6: Cause = cause("the address is of IPv6, which does not get through", "curl -6 and curl -4",
    "connect by IPv4, or mend IPv6; Node: --dns-result-order=ipv4first", CONNECT)
    .seen_in(&["2001:", "2606:4700:", "2607:f8b0:", "2600:", "2620:", "2a00:", "2a01:", "2a02:", "2a03:", "2a04:", "2a06:", "2400:", "2404:"]).perhaps();
#[rustfmt::skip]
const PROXY: Cause = cause("a proxy: \"proxyconnect tcp\", \"connect to proxy\"", "env | grep -i proxy",
    "it is the proxy that is not reached: correct or unset HTTPS_PROXY; the proxy of pip, npm, Windows", "https://pkg.go.dev/net/http#ProxyFromEnvironment")
    .seen_in(&["tunneling socket could not be established"]);
#[rustfmt::skip]
const HANDSHAKE: Cause = cause("it ends within the handshake of TLS", "curl -v https://HOST:PORT",
    "a proxy between, a port without TLS, or an old TLS: set the proxy, upgrade the older side",
    "https://curl.se/docs/sslcerts.html").seen_in(&["before secure TLS connection", "during handshake", "terminated the handshake",
        "EOF occurred in violation", "SSL_ERROR_SYSCALL in connection", "SSL_connect SYSCALL", "error occurred on a send", "handshake aborted", "error trying to connect", "handshake eof", "do_handshake", "shut down incorrectly", "- SSL_connect",
        "0 bytes from the transport stream"]).perhaps();
#[rustfmt::skip]
const HELD_OPEN: Cause = cause("Windows: a program has the file open", "",
    "close the file first, or end what has it open: an editor, a second run, a virus scanner", WINDOWS).perhaps();
#[rustfmt::skip]
const NO_LOOPBACK: Cause = cause("in a container: \"localhost\"", "getent ahosts localhost", "::1 is not there: write 127.0.0.1, or the name of the service",
    "https://github.com/dotnet/Docker.DotNet/issues/682").seen_in(&["::1", "[::1]:{} connect: cannot assign", "localhost...connect: cannot assign", "bind on address ('::1'"]).perhaps();
#[rustfmt::skip]
const SYNC_OF_TERMINAL: Cause = cause("\"sync /dev/std\"", "", "harmless: a terminal or pipe has nothing to flush", "https://man7.org/linux/man-pages/man2/fsync.2.html");
const WATCHES: Cause = cause(
    "files are watched: \"file watchers\", \"inotify\"",
    "sysctl fs.inotify.max_user_watches",
    "raise fs.inotify.max_user_watches, or watch fewer: leave node_modules out",
    INOTIFY,
)
.seen_in(&[", watch '"]);
const WATCHERS: Cause = cause(
    "files are watched, as by editors and tail -f",
    "sysctl fs.inotify.max_user_instances",
    "Linux: raise fs.inotify.max_user_instances; on a Mac: brew install watchman",
    "https://github.com/gorakhargosh/watchdog/issues/846",
)
.seen_in(&[
    "open files, watch",
    "inotify",
    "open files...inotify",
    "inotify...open files",
    "fswatcher",
    "watching file",
]);
const LOW_PORT: Cause = cause(
    "at bind: a port below 1024",
    "sysctl net.ipv4.ip_unprivileged_port_start",
    "take a higher port, or setcap cap_net_bind_service=+ep PROGRAM",
    "https://man7.org/linux/man-pages/man7/capabilities.7.html",
);
const RESERVED_PORT: Cause = cause(
    "Windows: on bind to a port that nobody uses",
    "netsh int ipv4 show excludedportrange tcp",
    "the port is reserved, often by Hyper-V: take another",
    "https://github.com/docker/for-win/issues/3171",
);
const NO_WIFI: Cause = cause(
    "on a board: \"WiFiClient\"",
    "the log of the Wi-Fi at that time",
    "Wi-Fi broke off, or the server gave up: wait for the address, then connect again",
    "https://github.com/espressif/esp-idf/issues/13004",
)
.seen_in(&["esp_transport", "transport_base", "esp-tls", "mqtt_client", "][e]["]);
const MICROPYTHON: Cause = cause(
    "MicroPython: \"[Errno 103] ECONNABORTED\"",
    "",
    "nothing listens there, or Wi-Fi is not up: correct address and port, and wait for isconnected()",
    "https://github.com/micropython/micropython-lib/issues/125",
);

#[rustfmt::skip]
pub(super) const CAUSES: &[Known] = &[
    known(&["EINVAL"], "", &[
        SYNC_OF_TERMINAL,
        cause("Windows: the name of a file", "", "take : * ? < > | out of it; in Python write r'C:\\dir', or \\n and \\t become other letters", WINDOWS)
            .seen_in(&["argument: '{}:\\", "argument: '{}:/", "argument: '{}\\", "winerror 123", "os error 123"]).perhaps(),
    ]),
    known(&["ECONNREFUSED"], "nothing listens there", &[
        PROXY,
        cause("\"kine.sock\"", "journalctl -u snap.microk8s.daemon-k8s-dqlite", "the store of Kubernetes does not run, or waits for a majority: the log of k8s-dqlite says why", "https://github.com/canonical/microk8s/issues/4523"),
        cause("a socket that is a file: \"dial unix\"", "ss -lx", "its server has ended, and left the file: start it, and read its log", CONNECT).perhaps(),
        cause("\"lxd/unix.socket\"", "journalctl -u snap.lxd.daemon", "LXD does not run: its log says why, often its database",
            "https://github.com/canonical/lxd/issues/6437"),
        cause("\"refused ::1\"", "getent ahosts localhost",
            "localhost is IPv6 here, and the server listens on IPv4: write 127.0.0.1", "https://github.com/nodejs/node/issues/40702").seen_in(&["::1"]).perhaps(),
        cause("the server is not running, or has another port", "ss -ltnp on the server's machine",
            "start it, or correct the port", CONNECT).seen_in(&["refused ::1...refused 127.0.0.1"]).perhaps(),
        cause("a device in the local network", "ping HOST", "it is off, or has a new address: switch it on, and give it a fixed address in the router", CONNECT)
            .seen_in(&["[connect call failed ('192.168."]).perhaps(),
        cause("it listens on 127.0.0.1 only", "ss -ltn on the server's machine",
            "let it listen on 0.0.0.0 or the address in use", BIND),
        cause("only at the start", "", "the server needs longer: wait for it by a health check", "https://docs.docker.com/compose/how-tos/startup-order/"),
        cause("\":5432\", \"port 5432\"", "pg_isready -h HOST", "start PostgreSQL, or correct the address; from a container give its service's name, not localhost",
            "https://www.postgresql.org/docs/current/runtime-config-connection.html").perhaps(),
        cause("\":16443\"", "microk8s status; journalctl -u snap.microk8s.daemon-kubelite",
            "the API server of MicroK8s does not run: its log says why, often dqlite without a majority", "https://microk8s.io/docs/troubleshooting"),
        cause("\":3306\"", "mysqladmin -h HOST ping", "start MySQL, or correct the address; from a container give its service's name, not localhost",
            "https://dev.mysql.com/doc/refman/8.4/en/can-not-connect-to-server.html").seen_in(&["port 3306"]).perhaps(),
        cause("\":11211\"", "nc -vz HOST 11211", "start memcached, or correct the address; from a container give its service's name, not localhost",
            "https://github.com/memcached/memcached/wiki/ConfiguringServer").perhaps(),
        cause("\":2379\"", "etcdctl endpoint status", "start etcd, or correct the address; http:// or https:// as it was started",
            "https://etcd.io/docs/latest/op-guide/configuration/").perhaps(),
        cause("PHP-FPM: \"fastcgi://\"", "ss -ltnp", "start PHP-FPM, and give both the same address: listen there, fastcgi_pass in nginx",
            "https://www.php.net/manual/en/install.fpm.configuration.php"),
        cause("\":9092\"", "nc -vz HOST 9092", "start Kafka; if it runs, set its advertised.listeners to an address that this client reaches",
            "https://www.confluent.io/blog/kafka-client-cannot-connect-to-broker-on-aws-on-docker-etc/"),
        cause("\":2181\"", "echo srvr | nc HOST 2181", "start ZooKeeper, or correct the address; from a container give its service's name, not localhost",
            "https://zookeeper.apache.org/doc/current/zookeeperAdmin.html").perhaps(),
        cause("\":1883\"", "ss -ltn on the broker's machine", "start the MQTT broker; mosquitto 2 listens for others only with listener 1883 in its file",
            "https://mosquitto.org/documentation/migrating-to-2-0/").seen_in(&["mqtt"]),
        cause("\":5672\"", "rabbitmq-diagnostics ping", "start RabbitMQ, or correct the address; from a container give its service's name, not localhost",
            "https://www.rabbitmq.com/docs/troubleshooting-networking").seen_in(&["amqp", "rabbit"]).perhaps(),
        cause("\"connect to route\", \":6222\"", "", "harmless while the other NATS servers start; if it stays, that server is down",
            "https://docs.nats.io/running-a-nats-service/configuration/clustering"),
        cause("\":4222\"", "nc HOST 4222 prints INFO at once", "start nats-server, or correct the address; from a container give its service's name, not localhost",
            "https://docs.nats.io/running-a-nats-service/configuration").perhaps(),
        cause("\":6379\"", "redis-cli -h HOST ping", "start Redis, or correct the address; from a container give its service's name, not localhost",
            "https://redis.io/docs/latest/operate/oss_and_stack/management/config/").seen_in(&[":26379", "redis://", "error 111 connecting to"]).perhaps(),
        cause("Celery's broker is down, or its settings are not read", "", "start it, or set broker_url; Django must import the Celery app in its __init__.py",
            "https://docs.celeryq.dev/en/stable/django/first-steps-with-django.html").seen_in(&["kombu"]).perhaps(),
        // Parts of 127.0.0.1 and localhost, no longer than a port with its colon: a known port says more.
        cause("the address is localhost", "ss -ltnp", "start the server; from a container give the service's name or host.docker.internal, not localhost",
            "https://docs.docker.com/desktop/features/networking/").seen_in(&["127.0", "lhost"]).perhaps(),
    ]),
    known(&["ECONNRESET"], "the other end ends every connection: its log says why", &[
        IDLE,
        cause("an idle connection was kept for too long", "",
            "the server closes idle connections first: make the client's idle time shorter than the server's",
            "https://github.com/istio/istio/issues/55138").seen_in(&["socket hang up", "server disconnected", "idle connection", "nohttpresponse", "prematurely closed"]).perhaps(),
        cause("the server, or a proxy between, cut it", "the server's log",
            "if seldom, let the client close idle connections earlier; if always, look for a crash, or for TLS", TCP).seen_in(&["reset", "forcibly", "\": eof"]).perhaps(),
        cause("in a server's log, from one address", "", "harmless: a probe or a client that went away", TCP),
        HANDSHAKE, PROXY,
        cause("RabbitMQ: the program worked, and missed heartbeats", "RabbitMQ's log says \"missed heartbeats\"",
            "call process_data_events() while you work, or raise heartbeat; then connect again", "https://www.rabbitmq.com/docs/heartbeats").seen_in(&["pika.exceptions", "pika.adapters", "/pika/", "rabbitmq", "_asyncbasetransport"]).perhaps(),
        cause("mosquitto's log: \"OpenSSL Error\"", "",
            "harmless: a client went without a goodbye; of a bridge look at the other broker's log", "https://github.com/eclipse-mosquitto/mosquitto/issues/2433"),
        cause("PHP with OpenSSL 3", "",
            "the server closes without a goodbye, which OpenSSL 3 reports: upgrade PHP, if the data are whole", "https://github.com/php/php-src/issues/8369")
            .seen_in(&["file_get_contents(): SSL", "fopen(): SSL", "fread(): SSL"]),
        cause("Python: \"closed connection without response\"", "the server's log",
            "the server's worker died or was killed by its timeout; or it closes idle connections first", "https://github.com/benoitc/gunicorn/issues/2236").perhaps(),
    ]),
    known(&["ECONNRESET@1"], "the other end ends every connection: its log says why", &[HANDSHAKE, PROXY, super::lwip::REFUSED]),
    known(&["EPIPE"], "", &[
        cause("in a server: the client went away before the answer", "", "harmless", "https://man7.org/linux/man-pages/man7/pipe.7.html").seen_in(&["while writing response", "uwsgi_response"]),
        cause("Tomcat, Spring: \"ClientAbortException\"", "", "harmless for the server: the client left before the answer; if often, its timeout is too short",
            "https://tomcat.apache.org/tomcat-10.1-doc/api/org/apache/catalina/connector/ClientAbortException.html").seen_in(&["AsyncRequestNotUsableException"]),
        cause("this program had closed the connection itself", "", "usual at a stop or after a timeout; else look for the first error before it", "https://pkg.go.dev/net#ErrClosed")
            .seen_in(&["use of closed network", "socket closed", "socket is closed", "closedchannelexception"]).perhaps(),
        cause("gRPC: \"sendmsg: \"", "", "a balancer closed the idle connection: keepalive below its timeout; repeat only what may run twice", "https://github.com/grpc/grpc/blob/master/doc/keepalive.md").perhaps(),
        cause("a large request is refused in its midst", "the server's log",
            "the server answered and closed: read its answer; often a limit of size", TCP),
        cause("in a pipe, as ... | head", "", "the reader of the output has ended: harmless behind head; a service writes its log to a file", "https://man7.org/linux/man-pages/man7/pipe.7.html").seen_in(&["<stdout>", "/dev/stdout", "printing to stdout", "standard output", "console.log", "console.warn", "console.error"]).perhaps(),
        cause("the other end closed first", "", "in a server a client left, which is usual; else see why the server or the child process ended", "https://man7.org/linux/man-pages/man7/pipe.7.html")
            .seen_in(&["pipe"]).perhaps(),
    ]),
    known(&["ETIMEDOUT"], "packets are dropped on the way, or the machine is off", &[
        cause("the server is slower than the client's timeout", "the server's log", "make it faster, or raise the client's read timeout", "https://requests.readthedocs.io/en/latest/user/advanced/#timeouts")
            .seen_in(&["read timed", "readtimeout", "ms exceeded", "awaiting", "read tcp", "headers_timeout", "httpclient.timeout", "read operation timed", "unable to read data"]).perhaps(),
        cause("at connect: \"dial tcp ... i/o timeout\"", "nc -vz HOST PORT",
            "open the port in the firewall or security group, or correct the address", CONNECT),
        cause("the system gave up, mostly at connect", "nc -vz HOST PORT", "correct the address, open the port in the firewall, or set the proxy; or that machine is off", CONNECT)
            .seen_in(&["10060", "errno 60", "errno 110", "errno = 110", "party did not"]).perhaps(),
        cause("Node: \"AggregateError [ETIMEDOUT]\"", "curl -6 and curl -4",
            "mend IPv6, or raise --network-family-autoselection-attempt-timeout", "https://github.com/nodejs/undici/issues/2990"),
        IDLE,
        PROXY,
        cause("QUIC: \"QUIC_STATUS\"", "", "the other end went away or UDP is blocked: a server need do nothing; a client takes HTTP/2", "https://learn.microsoft.com/en-us/dotnet/fundamentals/networking/quic/quic-troubleshooting"),
        cause("QUIC: \"no recent network activity\"", "", "UDP is blocked, or a firewall forgot the idle connection: set a keep-alive; else use HTTP/2",
            "https://pkg.go.dev/github.com/quic-go/quic-go#Config"),
        cause("CoAP: \"aiocoap\", \"pytradfri\"", "coap-client-notls -m get coap://HOST/.well-known/core",
            "the device does not answer: power it off and on; correct address, key, and UDP port 5683 or 5684", "https://github.com/home-assistant-libs/pytradfri/issues/25").seen_in(&["[coap]", "coap response message"]),
    ]),
    known(&["EHOSTUNREACH"], "there is no way to that address", &[
        super::lwip::NO_ROUTE,
        cause("the machine is off, or the address is old", "ip neigh; ping HOST", "start it, or correct the address; if it answers ping, open the port in its firewall", CONNECT)
            .seen_in(&["no route", "ehostunreach"]).perhaps(),
        cause("a firewall rejects it", "nc -vz HOST PORT", "open the port: firewalld rejects with this error",
            "https://firewalld.org/documentation/zone/options.html"),
        cause("macOS 15 and newer, to the local network", "", "allow the program in System Settings, Privacy & Security, Local Network",
            "https://github.com/docker/for-mac/issues/7504").seen_in(&["[errno 65]", "os error 65", "ehostunreach...errno: -65", "errno = 65"]).perhaps(),
        NO_IPV6.seen_in(&["ehostunreach 2{}:{}:", "tcp [2{}]:...no route"]),
    ]),
    known(&["ENETUNREACH"], "there is no way to that address", &[
        super::lwip::NO_ROUTE,
        cause("this machine has no route there", "ip route get ADDRESS", "connect it, or set its proxy; without IPv6 take IPv4; a container's network must not be internal", CONNECT)
            .seen_in(&["unreachable", "enetunreach"]).perhaps(),
        NO_IPV6.seen_in(&["tcp [2{}]:...unreachable", "(2{}:{}:{})...unreachable", "|2{}:{}|...unreachable", "to 2{}:{}:{} network is unreachable",
            "enetunreach 2{}:{}:", "unreachable...[ip: 2{}:{}:"]),
    ]),
    known(&["EADDRINUSE"], "another process has the port", &[
        cause("MicroPython: \"OSError: ... ] EADDRINUSE\"", "", "the socket of the last run is open: reset the board, and set SO_REUSEADDR before bind()", "https://docs.micropython.org/en/latest/library/socket.html"),
        cause("somebody listens there already", "ss -ltnp 'sport = :PORT'", "end that process, or take another port", BIND).seen_in(&["address already in use", "address in use", "eaddrinuse", "bind(", "bind:", "listen ", "10048"]).perhaps(),
        cause("port 53", "ss -ltnp 'sport = :PORT'", "systemd-resolved has it: listen on one address; or DNSStubListener=no, and mend /etc/resolv.conf",
            "https://www.freedesktop.org/software/systemd/man/latest/resolved.conf.html").seen_in(&[":53: bind: address already", ":53...address already in use"]).perhaps(),
        cause("on a Mac, port 5000 or 7000", "", "AirPlay Receiver has it: switch that off, or take another port", "https://flask.palletsprojects.com/en/stable/server/#address-already-in-use"),
        cause("right after a restart", "ss -tan 'sport = :PORT'", "set SO_REUSEADDR before bind", "https://man7.org/linux/man-pages/man7/socket.7.html"),
    ]),
    known(&["EADDRINUSE@1"], "connections are opened faster than the system frees their ports", &[PORTS_USED_UP]),
    known(&["EADDRNOTAVAIL"], "", &[
        PORTS_USED_UP,
        cause("at bind: the address is not one of this machine", "ip addr",
            "listen on 0.0.0.0, or on an address that ip addr shows; public ones of clouds are not there", BIND).seen_in(&["bindexception", "bind(", "listen tcp", "could not bind", "listen eaddrnotavail", "bind failed", "bind eaddrnotavail", "to bind", "bind:", "valid in its context"]),
        NO_LOOPBACK,
    ]),
    known(&["EADDRNOTAVAIL@1"], "connections are opened faster than the system frees their ports", &[
        PORTS_USED_UP,
        NO_LOOPBACK,
        NO_IPV6.seen_in(&["tcp [2{}]:{} connect: cannot assign"]),
    ]),
    known(&["EACCES"], "", &[
        LOW_PORT,
        cause("a volume of a container has another owner", "id; ls -ln DIR", "chown it to the container's user; in Kubernetes set fsGroup in securityContext",
            "https://github.com/goneturbo/fetcherr/issues/43").seen_in(&["/data...denied", "denied.../data", "/var/lib", "/config", "a volume", "/volume", "/bitnami"]).perhaps(),
        cause("the path belongs to another user", "id; namei -l FILE", "run it as the owner, or take another path; chown only files that are the program's own", OPEN)
            .seen_in(&["/...denied", "denied.../"]).perhaps(),
        cause("a program or script is to be run", "ls -l FILE", "chmod +x FILE; a disk that is mounted with noexec runs nothing", EXEC)
            .seen_in(&["sh: ./{}: permission", ".sh: permission", "error: spawn", "fork/exec", "cannot run program", "exec: \"{}\": permission"]).perhaps(),
        cause("Windows: the file is open, a folder, or the system's", "", "end the program that has it open; name a file; write below your own folder", WINDOWS)
            .seen_in(&["denied: '{}:\\", "denied: '{}:/", "denied: '{}.xlsx'", "denied: '{}.docx'", "winerror 5", "os error 5", "access is denied"]).perhaps(),
        cause("Android: \"/storage/emulated\"", "", "write below getExternalFilesDir(); other files are reached by MediaStore or the file picker", "https://developer.android.com/training/data-storage"),
        cause("Android: \"missing INTERNET permission\"", "", "add android.permission.INTERNET to the manifest, and install the app anew", "https://developer.android.com/develop/connectivity/network-ops/connecting"),
        cause("at connect", "", "a firewall, VPN, virus scanner or SELinux forbids this program the network: allow it there", CONNECT)
            .seen_in(&["denied: connect", "connectex: an attempt", "connect error: an attempt", "new connection: [winerror 10013"]).perhaps(),
        cause("SELinux, or a folder of a Mac or NFS in a container", "dmesg | grep -i denied", "restorecon -v FILE; Docker: take a named volume, or :Z on a folder that only this container uses",
            "https://docs.docker.com/engine/storage/bind-mounts/").seen_in(&["chown: changing ownership"]).perhaps(),
        cause("a container's user has no home", "id", "set HOME to a directory that it may write, as /tmp", RUN).seen_in(&["denied: '/.", "mkdir '/.", "mkdir /.", "/nonexistent"]).perhaps(),
        cause("\"/dev/ttyUSB\", \"/dev/ttyACM\"", "groups", "add the user to the group dialout, and log in again", "https://wiki.debian.org/SystemGroups"),
        cause("the socket of a daemon, such as LXD", "ls -l SOCKET; groups",
            "join the socket's group and log in again; do not open it to all: who connects may be as good as root",
            "https://github.com/canonical/lxd/issues/1635").seen_in(&["dial unix {} connect", "unix.socket"]),
        RESERVED_PORT.seen_in(&["access a socket", "10013"]).perhaps(),
    ]),
    known(&["EACCES@6"], "", &[
        LOW_PORT.seen_in(&[":80", ":443", ":53", ":25"]).perhaps(),
        RESERVED_PORT.seen_in(&["access a socket", ":3000", ":5000", ":5173", ":8000", ":8080", "10013"]).perhaps(),
        cause("a socket that is a file: \"listen unix\", \".sock\"", "ls -ld DIR",
            "no port is meant: let the program's user write in the directory of the socket", BIND),
    ]),
    known(&["EPERM"], "", &[
        cause("in a container: the call is not allowed there", "", "add the capability for this call (--cap-add NET_ADMIN; mount: SYS_ADMIN), not --privileged",
            RUN).seen_in(&["mount: ", "to mount", "socket: ", "setpriority", "ptrace", "iptables"]).perhaps(),
        cause("a new image on an old Docker", "docker version", "upgrade Docker and libseccomp on the host, or take an image of the older Debian",
            "https://github.com/docker-library/official-images/issues/16829").seen_in(&["pthread_create", "clone3", "thread: operation", "clock_gettime"]).perhaps(),
        HELD_OPEN.seen_in(&["permitted, {} '{}:\\", "-4048"]),
        cause("the image changes its user, and does not begin as root", "", "start it without user: or runAsUser, and keep the capabilities SETUID and SETGID", RUN)
            .seen_in(&["setgroups", "setuid", "setgid", "failed switching to"]).perhaps(),
        cause("the hard limit is lower", "ulimit -Hn", "raise it outside: LimitNOFILE= in systemd, limits.conf, docker run --ulimit", "https://man7.org/linux/man-pages/man2/getrlimit.2.html")
            .seen_in(&["modify limit", "rlimit"]).perhaps(),
        cause("Windows: \"privilege is not held\"", "", "a symbolic link needs Developer Mode, or an administrator", "https://learn.microsoft.com/en-us/windows/win32/api/winbase/nf-winbase-createsymboliclinkw").seen_in(&["error 1314"]).perhaps(),
        cause("Android: \"socket failed: EPERM\"", "", "add android.permission.INTERNET to the manifest, and install the app anew", "https://developer.android.com/develop/connectivity/network-ops/connecting"),
        cause("only the owner or root may, and on NFS not even root", "id; ls -ln DIR", "run it as the owner of the files; in Docker take a named volume", "https://man7.org/linux/man-pages/man2/chown.2.html")
            .seen_in(&["chown", "chmod", "utime", "filesystemexception", "changing permissions", "ownership"]).perhaps(),
        cause("macOS guards the folder", "", "allow the program in System Settings, Privacy & Security, Files & Folders", "https://support.apple.com/guide/security/controlling-app-access-to-files-secddd1d86a6/web")
            .seen_in(&["/users/{}/desktop", "/users/{}/documents", "/users/{}/downloads", "/users/{}/library", "/volumes/"]).perhaps(),
        cause("this machine's firewall drops the packet", "", "allow it in OUTPUT of iptables or nft, or in the VPN; or nf_conntrack_max is reached", CONNECT)
            .seen_in(&["sendto: ", "sendmsg: ", "write udp", "connect: operation"]).perhaps(),
        cause("macOS: \"/System/Library\"", "", "not even root may write there: install elsewhere; for Python take a venv", "https://support.apple.com/en-us/102149").perhaps(),
        cause("root may not write the file", "lsattr FILE", "it is marked immutable: chattr -i", "https://man7.org/linux/man-pages/man1/chattr.1.html"),
    ]),
    known(&["ENOENT"], "", &[
        cause("\"not found in $PATH\", \"spawn ... ENOENT\"", "command -v PROGRAM",
            "the program is not installed, or not in PATH: install it; Node says so of a missing cwd, too",
            "https://github.com/kubernetes/kubernetes/issues/47437").seen_in(&["cannot run program", "_execute_child", "enoent...syscall{}spawn", "enoent...syscall: 'spawn"]),
        cause("\"getcwd\", \"uv_cwd\"", "", "the working directory was deleted or made anew: cd into one that is there", "https://man7.org/linux/man-pages/man3/getcwd.3.html"),
        cause("Windows: \"[WinError 2]\"", "", "a program to be run is not in PATH: install it, or give its whole path; else correct the file name", "https://docs.python.org/3/library/subprocess.html").perhaps(),
        cause("the file is not where the program looks", "ls -l /proc/PID/cwd", "a relative path begins at the working directory; in a container COPY or mount the file", OPEN)
            .seen_in(&["directory: '", ", open '", "open stream", "rb_sysopen", "foundexception"]).perhaps(),
        cause("a script is there, and is not found all the same", "head -1 FILE | cat -A",
            "its interpreter is missing, or it has Windows line ends; a binary may be for glibc on Alpine", EXEC).seen_in(&["exec /", "exec user process caused", "bad interpreter", "required file not found", "bin/env: "]).perhaps(),
        cause("a binary is there, and is not found all the same", "ldd FILE; file FILE",
            "it is for another C library, as glibc on Alpine, or processor: take the right build", EXEC).seen_in(&["ld-linux", "ld-musl"]).perhaps(),
        cause("Patroni: \"watchdog device\"", "", "harmless: it runs without one; to have one, load softdog, and let postgres write /dev/watchdog",
            "https://patroni.readthedocs.io/en/latest/watchdog.html"),
        cause("the socket of a server: \"dial unix\", \".sock: connect\"", "ss -lx", "the server is not running: start it, or correct the path", CONNECT),
        cause("Windows: \"error 126\"", "", "a DLL that this one needs is missing: install the Visual C++ Redistributable", "https://learn.microsoft.com/en-us/cpp/windows/latest-supported-vc-redist").perhaps(),
        cause("a library: \"cannot open shared object file\"", "ldd PROGRAM",
            "install the package that has it, or a build of the program for this system", "https://man7.org/linux/man-pages/man8/ld.so.8.html").seen_in(&["loading shared libraries", "loading shared library"]),
        cause("nginx: a client asks for a file that is not there", "", "correct root or alias; for an app's own paths try_files; of favicon.ico or a scanner it is usual",
            "https://nginx.org/en/docs/http/ngx_http_core_module.html#try_files").seen_in(&["[error]...open() \"{}\" failed (2"]).perhaps(),
        cause("PHP-FPM, PostgreSQL, MySQL: a socket is missing", "ss -lx",
            "the server is not running, or has its socket elsewhere: start it, or correct the path", CONNECT).seen_in(&[".sock"]).perhaps(),
        gone("https://man7.org/linux/man-pages/man2/unlink.2.html", &[
            "remove {}/{}: no such file or", "rm: cannot remove {}: no such file or",
            "could not remove file {}: no such file or", "unlink {}: no such file or", "unlinkat {}: no such file or",
            "unlink({}): no such file or", "unlink({}) = -1 ENOENT", "unlink() {} failed (2:", "or directory, unlink '",
            "or directory, rmdir '", "os.remove({} FileNotFoundError", "os.unlink({} FileNotFoundError",
            "FileSystemProvider.implDelete(",
        ]),
    ]),
    known(&["EMFILE"], "descriptors leak, or the limit is too low", &[
        cause("the number grows all the time", "ls /proc/PID/fd | wc -l", "the program leaks: lsof -p PID shows what it never closes",
            "https://man7.org/linux/man-pages/man2/getrlimit.2.html"),
        cause("there are so many connections or files", "grep 'open files' /proc/PID/limits",
            "raise LimitNOFILE= in the systemd unit, or ulimit -n; if it comes back, the program leaks", "https://github.com/syncthing/syncthing/issues/5319").seen_in(&["accept", "open files", "emfile"]).perhaps(),
        WATCHERS,
    ]),
    known(&["EMFILE@7"], "", &[WATCHERS]),
    known(&["ENFILE"], "", &[
        cause("ESP32: \"in accept\", \"create socket\"", "CONFIG_LWIP_MAX_SOCKETS",
            "close what is not needed, set lru_purge_enable, or raise CONFIG_LWIP_MAX_SOCKETS", "https://github.com/espressif/esp-idf/issues/3183").seen_in(&["unable to accept connection"]),
        cause("Zephyr: \"<err> ... create socket\"", "", "close what is not needed, or raise CONFIG_ZVFS_OPEN_MAX (before: CONFIG_POSIX_MAX_FDS)", "https://docs.zephyrproject.org/latest/connectivity/networking/net_config_guide.html"),
        cause("all processes together have too many", "cat /proc/sys/fs/file-nr", "find the one that leaks, or raise fs.file-max",
            "https://docs.kernel.org/admin-guide/sysctl/fs.html"),
    ]),
    known(&["ENOSPC", "ENOSPC@2", "ENOSPC@3"], "", &[
        WATCHES,
        cause("the disk is full", "df -h FILE", "delete or move something; if df shows room, see df -i; docker system df shows Docker's share", OPEN).seen_in(&["space"]).perhaps(),
        cause("shared memory: \"/dev/shm\"", "df /dev/shm", "a container has 64 MB of it: raise --shm-size; in Kubernetes an emptyDir with medium: Memory", RUN)
            .seen_in(&["shared memory"]),
        cause("df shows free space", "df -i FILE", "there are no inodes left: delete many small files", "https://man7.org/linux/man-pages/man1/df.1.html"),
        cause("the space does not come back after a delete", "lsof +L1", "a process has the deleted file open: restart it",
            "https://man7.org/linux/man-pages/man2/unlink.2.html"),
    ]),
    known(&["ENOSPC@7"], "", &[WATCHES]),
    known(&["EDQUOT", "EDQUOT@2", "EDQUOT@3"], "", &[
        cause("the user's share of the disk is used up", "quota -s", "delete something, or ask for a larger quota",
            "https://man7.org/linux/man-pages/man2/quotactl.2.html"),
    ]),
    known(&["EROFS"], "", &[
        cause("the volume is mounted read-only", "findmnt -T FILE", "write elsewhere, or remove :ro, readOnly of the mount; if it was writable before, read dmesg first",
            "https://man7.org/linux/man-pages/man8/mount.8.html").seen_in(&["read-only"]).perhaps(),
        cause("it was writable before", "dmesg | grep -i 'remount'", "the kernel found errors: save the data, then fsck",
            "https://man7.org/linux/man-pages/man5/ext4.5.html"),
    ]),
    known(&["EREMOTEIO"], "", &[
        cause("Python on a Raspberry Pi", "i2cdetect -y 1", "the I2C device does not answer: check its address, wiring and supply",
            "https://docs.kernel.org/i2c/fault-codes.html").seen_in(&["errno 121", "i2c"]).perhaps(),
    ]),
    known(&["EIO", "EIO@2", "EIO@3"], "the disk or its connection fails", &[
        cause("MicroPython: \"[Errno 5] EIO\"", "gc.mem_free(); i2c.scan()", "in TLS memory is short or the server refuses: gc.collect() first; on I2C check wiring and address",
            "https://github.com/micropython/micropython/issues/5577"),
        cause("the kernel says so, too", "dmesg | grep -i error", "copy the data away, then replace the disk or cable",
            "https://man7.org/linux/man-pages/man2/read.2.html"),
        cause("on a network file system", "findmnt -T FILE", "the server was away: mount again",
            "https://man7.org/linux/man-pages/man5/nfs.5.html"),
    ]),
    known(&["ESTALE"], "", &[
        cause("a file of NFS was replaced on the server", "findmnt -T FILE", "open it again; if it stays, mount again",
            "https://man7.org/linux/man-pages/man5/nfs.5.html").seen_in(&["stale"]).perhaps(),
        cause("on an ESP32 or with newlib", "", "116 is a timeout there: see ETIMEDOUT", "https://sourceware.org/newlib/"),
    ]),
    known(&["ENOMEM"], "", &[
        cause("\"static TLS block\"", "", "no memory is missing: load that library first, by LD_PRELOAD or an earlier import", "https://man7.org/linux/man-pages/man8/ld.so.8.html"),
        cause("\"Killed process\", \"OOMKilled\", \"oom-kill\"", "dmesg | grep -i 'killed process'; kubectl describe pod",
            "the kernel ended the process: let it use less, or raise the limit of container or machine", "https://docs.kernel.org/admin-guide/mm/concepts.html").perhaps(),
        cause("Java: \"Java heap space\", \"GC overhead limit\"", "jcmd PID GC.heap_info",
            "raise -Xmx, below the limit of the container; if it only grows, a heap dump shows what leaks", "https://docs.oracle.com/en/java/javase/21/troubleshoot/troubleshooting-memory-leaks.html"),
        cause("Java: \"Metaspace\", \"Direct buffer memory\"", "jcmd PID VM.metaspace; jcmd PID VM.flags",
            "raise -XX:MaxMetaspaceSize or -XX:MaxDirectMemorySize, as the text says", "https://docs.oracle.com/en/java/javase/21/docs/specs/man/java.html"),
        cause("Windows: \"paging file\"", "", "take fewer worker processes, or let Windows manage the size of the paging file", "https://github.com/WongKinYiu/yolov7/issues/1036").seen_in(&["error 1455"]),
        cause("the machine or the container has no memory left", "free -h; cat /sys/fs/cgroup/memory.max",
            "use less (Java: a lower -Xmx), add memory or swap, or raise the container's limit", "https://docs.kernel.org/admin-guide/cgroup-v2.html")
            .seen_in(&["allocate", "allocation of", "commit_memory", "insufficient", "out of memory"]).perhaps(),
        cause("there is memory", "sysctl vm.max_map_count", "the process has too many mappings: raise vm.max_map_count",
            "https://docs.kernel.org/admin-guide/sysctl/vm.html").seen_in(&["map failed"]).perhaps(),
    ]),
    known(&["EAGAIN"], "", &[
        cause("\"new OS thread\", \"thread failed\", \"new thread\", \"fork: \"", "cat /sys/fs/cgroup/pids.max; ulimit -u",
            "too many threads: find what starts them, or raise TasksMax= or --pids-limit; upgrade an old Docker", "https://man7.org/linux/man-pages/man2/fork.2.html").seen_in(&["native thread", "error: spawn", "pthread_create", "spawn thread", "fork/exec", "os.fork"]).perhaps(),
        cause("a new image on an old Docker", "docker version", "upgrade Docker and libseccomp on the host; else too many threads run: raise --pids-limit",
            "https://github.com/docker-library/official-images/issues/16829").seen_in(&["getaddrinfo() thread failed"]).perhaps(),
        cause("another process holds the lock of the file", "lsof FILE", "end the other instance, or give each its own directory; do not delete the lock file", "https://man7.org/linux/man-pages/man2/flock.2.html")
            .seen_in(&["lock file", "/lock:", ".lock", "flock", "to lock", "acquire lock"]).perhaps(),
        cause("at read or write", "", "harmless: nothing is there yet; wait with poll", "https://man7.org/linux/man-pages/man2/read.2.html"),
    ]),
    known(&["ENOEXEC"], "", &[
        cause("the program is for another processor", "file FILE; uname -m", "take the build for this one: docker build --platform, or both by buildx; a script needs #!/bin/sh",
            "https://docs.docker.com/build/building/multi-platform/").seen_in(&["exec format", "cannot execute binary"]).perhaps(),
        cause("a Mac: \"Bad CPU type\"", "file FILE; uname -m", "take the build for this processor; one for Intel runs after softwareupdate --install-rosetta", "https://support.apple.com/en-us/102527"),
        cause("Windows: \"Win32 application\"", "", "a script needs its interpreter before it; a DLL must have 32 or 64 bits, as the program has", WINDOWS).seen_in(&["error 193", "error=193"]),
        cause("a script without a first line", "head -1 FILE", "begin it with #!/bin/sh", EXEC),
    ]),
    known(&["ENOSYS"], "", &[
        cause("the kernel is older than the program", "uname -r", "take a newer kernel, or switch the feature off in the program: for QUIC take HTTP/2",
            "https://github.com/DarkAssassinUA/cloudflared/issues/1").seen_in(&["mmsg: function not implemented"]),
        cause("in a container, and the kernel is new", "docker version", "upgrade Docker and libseccomp on the host", "https://docs.docker.com/engine/security/seccomp/"),
    ]),
    known(&["EXDEV"], "", &[
        cause("two file systems, volumes, or layers of an image", "df FROM TO", "copy and delete (mv, shutil.move), or write the temporary file beside the target: set TMPDIR",
            "https://github.com/moby/moby/issues/25409").seen_in(&["cross-device"]).perhaps(),
    ]),
    known(&["ETXTBSY"], "", &[
        cause("a program is written and run at the same time", "lsof FILE", "stop it first, or write a new file and rename it over the old; close it before you run it", OPEN).seen_in(&["busy"]).perhaps(),
    ]),
    known(&["ENOTEMPTY"], "", &[
        cause("somebody writes into the directory while it is deleted", "lsof +D DIR", "stop that first, then delete again",
            "https://man7.org/linux/man-pages/man2/rmdir.2.html").seen_in(&["rmdir", "rmtree", "unlinkat"]).perhaps(),
    ]),
    known(&["EBUSY"], "", &[
        HELD_OPEN.seen_in(&["by another process", "winerror 32", "os error 32", "or locked, {} '{}:\\"]),
        cause("at umount or rmdir", "lsof +f -- DIR; findmnt -R DIR", "end what uses it; a mount point of a container cannot be removed inside",
            "https://man7.org/linux/man-pages/man2/umount.2.html").seen_in(&["umount", "rmdir", "cannot remove", "unlinkat", "unmount", "remove ioctl"]).perhaps(),
        cause("a device: \"/dev/tty\", \"/dev/video\"", "lsof FILE", "another program has it open, as a serial monitor or ModemManager: end that", OPEN),
        cause("a rename onto a file that is mounted, as in a container", "findmnt FILE",
            "that never becomes free: mount its directory, or write the file in place", "https://github.com/lilydjwg/nvchecker/pull/265")
            .seen_in(&["' -> '", "rename {} {}: device or", "cannot rename", "cannot move"]).perhaps(),
    ]),
    known(&["ECONNABORTED"], "", &[
        NO_WIFI,
        MICROPYTHON,
        cause("at connect or right after it", "", "connect again after a wait", CONNECT),
        cause("Windows: in the midst of data", "", "the other end had closed, or a virus scanner or VPN cut it; in a server the client left",
            "https://learn.microsoft.com/en-us/windows/win32/winsock/windows-sockets-error-codes-2").seen_in(&["10053", "your host machine", "recv failed", "socket write error"]).perhaps(),
    ]),
    known(&["ECONNABORTED@1"], "", &[NO_WIFI, MICROPYTHON]),
    known(&["ETIMEDOUT@1"], "packets are dropped on the way, or the machine is off", &[
        cause("a firewall drops it, or the machine is off", "nc -vz HOST PORT",
            "start it, or open the port in the firewall or security group", CONNECT).seen_in(&["timeout", "timed", "socket status: -116"]).perhaps(),
        cause("the client's own pool: \"PoolTimeout\"", "", "all its connections are taken: close each response, or raise the pool's size", "https://www.python-httpx.org/advanced/resource-limits/"),
        cause("the address is an old or a private one", "getent ahosts HOST",
            "correct it; from outside give the public one, or switch the VPN on", CONNECT),
        cause("Node: \"AggregateError [ETIMEDOUT]\"", "curl -6 and curl -4",
            "mend IPv6, or raise --network-family-autoselection-attempt-timeout", "https://github.com/nodejs/undici/issues/2990"),
        cause("QUIC: \"handshake did not complete in time\"", "", "let UDP pass to that port, in both directions, or use HTTP/2", "https://pkg.go.dev/github.com/quic-go/quic-go#Config"),
        cause("CoAP: \"DTLS handshake\"", "openssl s_client -dtls -connect HOST:5684",
            "correct address, identity and key, and let UDP 5684 pass: a wrong key gets no answer", "https://www.rfc-editor.org/rfc/rfc7252#section-9").seen_in(&["handshake flight"]),
        PROXY,
        NO_IPV6,
        cause("\"TLS handshake timeout\"", "curl -v https://HOST",
            "the other end or a proxy keeps silent: try again; set the proxy, or lower the MTU of VPN or Docker", "https://docs.docker.com/engine/daemon/proxy/")
            .seen_in(&["handshake operation timed out", "handshake timed out"]),
    ]),
    known(&["EPROTO"], "", &[
        cause("Node: \"write EPROTO\"", "openssl s_client -connect HOST:PORT", "TLS failed: the server has only old versions or ciphers, or this port wants http://",
            "https://github.com/request/request/issues/1826").perhaps(),
    ]),
    known(&["EPROTO@8"], "", &[
        cause("one side speaks TLS or HTTP, and the other does not", "openssl s_client -connect HOST:PORT",
            "take the port of this protocol; switch TLS on or off on both sides: https:// or http://", TLS).seen_in(&["wrong version", "wrong_version"]).perhaps(),
        cause("this length is the word GET, POST or HEAD", "", "a browser, probe or scraper speaks HTTP to this port: give it the port for HTTP; raise no limit", HTTP)
            .seen_in(&["1195725856", "1347375956", "1212498244"]),
        cause("this length is the word HTTP", "", "a web server or proxy answers at this port: correct the port; raise no limit", HTTP).seen_in(&["1213486160"]),
        cause("https:// for a port or a proxy without TLS", "env | grep -i proxy", "write http:// in the address, or in HTTPS_PROXY",
            "https://urllib3.readthedocs.io/en/stable/advanced-usage.html#your-proxy-appears-to-only-use-http-and-not-https").seen_in(&["HTTPSConnectionPool", "ProxyError", "ProxyError...wrong version"]).perhaps(),
        cause("\"HTTP request to an HTTPS server\"", "", "write https:// in the address", "https://pkg.go.dev/net/http"),
        cause("Envoy, Istio: \"TLS error: 268435703\", \"TLS_error\"", "istioctl x describe pod POD",
            "one side speaks TLS, the other not: align PeerAuthentication and the DestinationRule", "https://istio.io/latest/docs/ops/common-problems/network-issues/").seen_in(&["tls_error...wrong_version"]),
        cause("gRPC: \"First received frame was not SETTINGS\"", "", "give both the same: usePlaintext() in the client only if the server has no TLS", "https://grpc.io/docs/guides/auth/"),
    ]),
    known(&["EISDIR"], "", &[
        cause("in a container, where a file was to be mounted", "ls -ld FILE, on the host",
            "the file was missing, and Docker made a folder of its name: remove it, make the file, start again", "https://docs.docker.com/engine/storage/bind-mounts/").seen_in(&["/etc/", "/config", "/conf"]).perhaps(),
    ]),
    known(&["ENOTCONN"], "", &[
        cause("a folder of FUSE, as sshfs or s3fs", "findmnt -T DIR", "what served this mount has died: umount -l DIR, then mount it again",
            "https://docs.kernel.org/filesystems/fuse.html").seen_in(&["/{}: transport endpoint", "connected: '/", "fuse"]).perhaps(),
        cause("a socket", "", "the other end had closed already: harmless at a close; else connect again", "https://man7.org/linux/man-pages/man2/shutdown.2.html")
            .seen_in(&["shutdown", "getpeername", "remote_endpoint"]).perhaps(),
    ]),
    known(&["ECANCELED"], "", &[
        cause("Kestrel: \"SocketConnection\"", "", "harmless: a client went away, or the server stops", "https://github.com/dotnet/aspnetcore/issues/22186").seen_in(&["kestrel"]),
    ]),
    known(&["EUCLEAN"], "", &[
        cause("the file system is damaged", "dmesg | tail", "save the data, unmount it, then fsck, or xfs_repair", "https://man7.org/linux/man-pages/man8/fsck.8.html").seen_in(&["needs cleaning"]),
    ]),
    known(&["E2BIG"], "", &[
        cause("a * stands for too many files, or one argument is too long", "", "find DIR -name ... -exec COMMAND {} +; or xargs; a long text belongs into a file", EXEC).seen_in(&["too long", "e2big"]).perhaps(),
    ]),
    known(&["ENOTTY"], "", &[
        cause("there is no terminal, as in a script or in CI", "", "give it one (docker run -t, ssh -t), or let it not ask; gpg: export GPG_TTY=$(tty)", "https://docs.docker.com/reference/cli/docker/container/run/")
            .seen_in(&["stty", "terminal", "termios"]).perhaps(),
        SYNC_OF_TERMINAL,
    ]),
    known(&["EAFNOSUPPORT"], "", &[
        cause("the machine has no IPv6", "ls /proc/net/if_inet6", "connect by IPv4, or switch IPv6 on; nginx: take listen [::]:80 out", "https://nginx.org/en/docs/http/ngx_http_core_module.html#listen").seen_in(&["::", "family"]).perhaps(),
    ]),
    known(&["EMSGSIZE"], "", &[
        cause("a datagram is over the MTU, or over 9216 bytes on a Mac", "ip link", "send smaller ones, or take TCP; on a Mac raise SO_SNDBUF", "https://github.com/simdsoft/yasio/issues/262")
            .seen_in(&["sendto", "datagram", "udp"]).perhaps(),
        cause("QUIC: \"unexpectedly returned\"", "tracepath HOST shows pmtu",
            "the way takes smaller packets only: lower the MTU of this interface, or use HTTP/2", "https://www.rfc-editor.org/rfc/rfc9000#section-14"),
    ]),
    known(&["EEXIST"], "", &[
        cause("it was made before, as by an earlier run", "ls -ld PATH", "make it only where it is missing: mkdir -p, exist_ok=True; read it before you delete it", OPEN).seen_in(&["fileexistserror", "mkdir"]).perhaps(),
    ]),
    known(&["ENOTDIR"], "", &[
        cause("a part of the path is a file", "namei -l PATH", "correct the path, or move that file away", OPEN),
    ]),
    known(&["ELOOP"], "", &[
        cause("links lead to each other", "namei -l PATH", "let one of them name the real file", "https://man7.org/linux/man-pages/man7/path_resolution.7.html"),
    ]),
    known(&["ENAMETOOLONG"], "", &[
        cause("a name has over 255 bytes", "", "shorten it; encrypted folders take 143; a text may have been given for a path", "https://man7.org/linux/man-pages/man7/path_resolution.7.html"),
        cause("Windows: \"error 206\", \"error=206\"", "", "a path has over 260 letters: set LongPathsEnabled; or a command line is too long: shorten it", WINDOWS),
    ]),
    known(&["ENODEV", "ENXIO"], "", &[
        cause("the device or its driver is missing", "lsmod; dmesg | tail", "plug it in, load its module; a container needs --device", OPEN),
    ]),
    known(&["EFBIG"], "", &[
        cause("the file is larger than allowed", "ulimit -f; findmnt -T FILE", "raise the limit; FAT takes 4 GB: use exFAT or ext4", "https://man7.org/linux/man-pages/man2/write.2.html"),
    ]),
    known(&["ENOLCK"], "", &[
        cause("NFS without its lock service", "rpcinfo -p SERVER", "start rpc-statd on both sides, or mount with vers=4", "https://man7.org/linux/man-pages/man5/nfs.5.html"),
    ]),
    known(&["ENOTSUP"], "", &[
        cause("the file system or kernel cannot do it", "findmnt -T FILE", "another file system; overlay on NFS or ZFS lacks much: put Docker's data on ext4 or xfs", "https://docs.docker.com/engine/storage/drivers/overlayfs-driver/"),
    ]),
    known(&["ESRCH"], "", &[
        cause("the process has ended already", "ps -p PID", "harmless at a stop; a stale PID file: delete it", "https://man7.org/linux/man-pages/man2/kill.2.html"),
    ]),
    known(&["EBADF"], "", &[
        cause("the program uses a file or socket that it closed", "", "a fault of the program, often two threads: upgrade it, or report it", "https://man7.org/linux/man-pages/man2/close.2.html"),
    ]),
    known(&["ENETDOWN"], "", &[
        cause("the network interface is off", "ip link", "ip link set DEV up; a VPN or Wi-Fi has to be connected first", IP),
        cause("Apple: \"Code=-1009\"", "", "the device is offline, or Settings deny this app mobile data or the Local Network", "https://developer.apple.com/documentation/foundation/nsurlerrornotconnectedtointernet"),
    ]),
    known(&["ENOBUFS"], "", &[
        cause("the network has no buffers left", "ss -um; sysctl net.core.wmem_max", "send fewer at once; on Windows too many connections are open: reuse them", "https://man7.org/linux/man-pages/man2/send.2.html").seen_in(&["maximum connections", "10055", "sufficient buffer"]).perhaps(),
    ]),
    known(&["EINTR"], "", &[
        cause("a signal came within the call", "", "harmless: the program has to call again, but close() never; upgrade it if it ends", "https://man7.org/linux/man-pages/man7/signal.7.html"),
    ]),
    known(&["EPROTONOSUPPORT"], "", &[
        cause("the kernel lacks this protocol, or its module", "lsmod", "load the module, as sctp; in a container on the host", "https://man7.org/linux/man-pages/man2/socket.2.html"),
    ]),
    // From close and fsync a code tells of lost writes, whatever it means elsewhere; connect is not called again.
    known(&["@2", "@3", "EINTR@1"], "", &[]),
];
