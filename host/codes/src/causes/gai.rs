//! Causes of what `getaddrinfo` returns.

use super::{Cause, Known, cause, known};

const MAN: &str = "https://man7.org/linux/man-pages/man3/getaddrinfo.3.html";

#[rustfmt::skip]
const LISTEN: Cause = cause("the name is the one to listen on", "", "listen on 0.0.0.0 or 127.0.0.1, without http:// and port", MAN)
    .seen_in(&[".bind(...gaierror", "listen tcp: lookup"]).perhaps();

#[rustfmt::skip]
pub(super) const CAUSES: &[Known] = &[
    known(&["EAI_AGAIN"], "no name server answers this machine or container", &[
        cause("this machine finds no name at all", "getent ahosts example.com; cat /etc/resolv.conf",
            "mend the network, or the name server in resolv.conf; of Docker: dns in /etc/docker/daemon.json", "https://github.com/nodejs/node/issues/15780")
            .seen_in(&[".com", ".org", "[::1]:53", "temporarily unavailable", "gaierror", "try again", "eai_again {}.", "getaddrinfo for {}.", "host name \"{}.{}\" to"]).perhaps(),
        cause("a short name, that of a container", "docker network inspect NETWORK", "start that container, and put both into one network; in docker build no service is there",
            "https://docs.docker.com/engine/network/#dns-services").seen_in(&["eai_again", "translate host name", "getaddrinfo for", "127.0.0.11:53: server misbehaving"]).perhaps(),
        cause("the container has no name server that works", "docker exec CONTAINER getent hosts NAME",
            "give Docker a name server: \"dns\" in /etc/docker/daemon.json", "https://docs.docker.com/engine/daemon/troubleshoot/").seen_in(&["docker"]).perhaps(),
        cause("only images of Alpine, in Kubernetes", "cat /etc/resolv.conf shows ndots:5",
            "set ndots to 1 in dnsConfig of the pod, or take an image with glibc", "https://github.com/gliderlabs/docker-alpine/issues/255"),
        cause("systemd-resolved: \"127.0.0.53:53\"", "resolvectl status", "it has no name server that answers: set DNS= in /etc/systemd/resolved.conf, or mend the network", "https://www.freedesktop.org/software/systemd/man/latest/resolved.conf.html"),
        cause("Docker: \"127.0.0.11:53\"", "cat /etc/resolv.conf, on the host", "the name server behind Docker does not answer: set dns in /etc/docker/daemon.json", "https://docs.docker.com/engine/daemon/troubleshoot/")
            .seen_in(&["lookup {}.{} on 127.0.0.11:53: server misbehaving", "lookup {}.{} on 127.0.0.11:53"]).perhaps(),
        cause("Kubernetes: \"10.96.0.10\", \"10.43.0.10\"", "kubectl get pods -n kube-system -o wide", "look at CoreDNS and its log; let NetworkPolicy and the firewall pass port 53 to it",
            "https://kubernetes.io/docs/tasks/administer-cluster/dns-debugging-resolution/").perhaps(),
        cause("Node: \"querySrv\", \"queryTxt\"", "", "this name server gives no SRV or TXT records: take another, or an address without +srv", "https://nodejs.org/api/dns.html").perhaps(),
        LISTEN,
        cause("only right after the start", "", "wait for the network: After=network-online.target in systemd",
            "https://systemd.io/NETWORK_ONLINE/"),
    ]),
    known(&["EAI_NONAME", "EAI_NODATA"], "the name does not exist, as this machine sees it", &[
        cause("the name is written wrongly, or is a whole URL", "getent ahosts NAME", "give the host name alone, without http:// and port; see that its variable is set", MAN)
            .seen_in(&["enotfound {}://", "enotfound http:/{}", "enotfound https:/{}", "enotfound undefined", "gaierror", "lookup http:", "lookup https:", "host='http:", "host='https:"]).perhaps(),
        cause("the name is that of a container or service", "docker network inspect NETWORK",
            "put both into one network of their own; the default one has no names", "https://docs.docker.com/engine/network/drivers/bridge/")
            .seen_in(&["enotfound", "unknownhost", "(host='",
                "host name \"db\"", "\"postgres\"", "\"redis\"", "lookup db:", "lookup db on", "lookup redis", "lookup postgres"]).perhaps(),
        cause("a full name", "getent ahosts NAME", "correct it; if it is right, this machine is offline, or needs the VPN or a proxy (HTTPS_PROXY)", MAN)
            .seen_in(&["enotfound {}.", "host: {}.", "lookup {}.{}", "lookup {}.{} on 127.0.0.11", "resolve '{}.", "hostname {}.", "to host {}.", "host='{}.", "connection to {}.", "hostexception: {}."]).perhaps(),
        cause("\"ENOTFOUND localhost\", \"lookup localhost\"", "getent ahosts localhost", "add the line 127.0.0.1 localhost to /etc/hosts", "https://man7.org/linux/man-pages/man5/hosts.5.html").seen_in(&["tcp: lookup localhost"]).perhaps(),
        cause("a phone: \"Failed host lookup\"", "", "the device is offline, or the app lacks android.permission.INTERNET; else correct the name",
            "https://developer.android.com/develop/connectivity/network-ops/connecting").seen_in(&["exception: unable to resolve host"]).perhaps(),
        cause("Linux: \"host.docker.internal\"", "", "add extra_hosts: host.docker.internal:host-gateway; outside of a container write localhost",
            "https://docs.docker.com/reference/cli/docker/container/run/#add-host").seen_in(&["lookup host.docker.internal"]),
        cause("the machine's own name: \"getLocalHost\"", "", "add what hostname prints to the line of 127.0.0.1 in /etc/hosts", "https://man7.org/linux/man-pages/man5/hosts.5.html")
            .seen_in(&["InetAddress.getLocalHost", "gethostbyname(socket.gethostname"]),
        cause("Docker: \"127.0.0.11:53\"", "docker network inspect NETWORK",
            "no container of that name is in this network: start it, and put both into one network", "https://docs.docker.com/engine/network/#dns-services"),
        cause("a name of Fauna's own service", "", "that ended in May 2025: run FaunaDB yourself and set the client's endpoint, or move away", "https://fauna.com/blog/the-future-of-fauna").seen_in(&["getaddrinfo enotfound {}fauna.com", "lookup {}fauna.com"]).perhaps(),
        cause("Kubernetes: another namespace", "kubectl get svc -A", "write service.namespace", "https://kubernetes.io/docs/concepts/services-networking/dns-pod-service/").seen_in(&["10.43.0.10", "10.96.0.10", "coredns"]).perhaps(),
        cause("Kubernetes: \"svc.cluster.local\"", "kubectl get svc -A", "that namespace has no such service: correct the name; or the cluster's DNS is down",
            "https://kubernetes.io/docs/tasks/administer-cluster/dns-debugging-resolution/").seen_in(&["resolve 'kubernetes", "hostexception: {}.svc", ".svc.cluster.local"]),
        LISTEN,
        cause("only within the company", "getent ahosts NAME", "switch the VPN on, or ask its name server", MAN),
        cause("\"host not found in upstream\"", "docker compose ps",
            "nginx does not start without that service: start it first, and put both into one network", "https://nginx.org/en/docs/http/ngx_http_upstream_module.html"),
        cause("\".supabase.co\"", "getent ahosts NAME",
            "the project is paused, or this machine has no IPv6: wake it, or use the pooler's address", "https://supabase.com/docs/guides/database/connecting-to-postgres").seen_in(&["db.{}.supabase.co", "exception: db.{}.supabase.co"]),
        cause("\"connect to route\"", "", "harmless while the other NATS servers start; if it stays, correct routes",
            "https://docs.nats.io/running-a-nats-service/configuration/clustering"),
        cause("Kafka: \"rdkafka...failed to resolve\"", "kcat -L -b HOST:9092 lists the addresses",
            "a broker names an address that is unknown here: set advertised.listeners to a name that clients know", "https://www.confluent.io/blog/kafka-client-cannot-connect-to-broker-on-aws-on-docker-etc/").seen_in(&["org.apache.kafka...unknownhostexception", "resolve server...:9092"]),
    ]),
    known(&["EAI_SERVICE"], "", &[
        cause("a small image has no /etc/services", "getent services https", "give the port as a number", MAN),
    ]),
    known(&["EAI_ADDRFAMILY"], "", &[
        cause("the name has only addresses of IPv6, or only of IPv4", "getent ahosts NAME", "ask for any family (AF_UNSPEC)", MAN),
    ]),
    known(&["EAI_FAIL"], "", &[
        cause("the name server answers with an error", "dig NAME; resolvectl status", "ask another: set it in resolv.conf; DNSSEC of the domain may be broken", MAN),
    ]),
    known(&["EAI_SYSTEM"], "", &[
        cause("a call of the system failed below it", "errno, beside it", "mostly too many open files, or no rights for /etc/resolv.conf", MAN),
    ]),
    known(&["EAI_BADFLAGS"], "", &[
        cause("the program is newer than the system's library", "", "take a build for this system; the resolver of Rust or Go itself avoids it", MAN),
    ]),
];
