//! Causes of HTTP's status codes, mostly made by a proxy between.

use super::{Cause, Known, cause, gone, known};

const NGINX_PROXY: &str = "https://nginx.org/en/docs/http/ngx_http_proxy_module.html";
const NGINX_CORE: &str = "https://nginx.org/en/docs/http/ngx_http_core_module.html";
const CLOUDFLARE: &str =
    "https://developers.cloudflare.com/support/troubleshooting/http-status-codes/cloudflare-5xx-errors/";
const ENVOY: &str =
    "https://www.envoyproxy.io/docs/envoy/latest/configuration/observability/access_log/usage";
const HAPROXY: &str = "https://docs.haproxy.org/";
const RFC: &str = "https://www.rfc-editor.org/rfc/rfc9110.html";

const IDLE: Cause = cause(
    "now and then, and the service's log has nothing",
    "",
    "the service closes idle connections first: make its keep-alive timeout longer than the proxy's",
    "https://github.com/istio/istio/issues/55138",
);
#[rustfmt::skip]
const TUNNEL: Cause = cause("a proxy: \"Tunnel connection failed\"", "env | grep -i proxy",
    "your proxy refuses this host or does not reach it: have it allowed, or leave it out by no_proxy", RFC)
    .seen_in(&["connect tunnel failed", "tunneling socket could not be", "from proxy after CONNECT", "tunnel through proxy", "proxy tunneling failed", "ERR_TUNNEL_CONNECTION_FAILED"]);
#[rustfmt::skip]
const NOT_YOURS: Cause = cause("the service is somebody else's", "its status page", "wait, longer after each try; if it stays, tell its owner", RFC);

#[rustfmt::skip]
pub(super) const CAUSES: &[Known] = &[
    known(&["Bad Gateway"], "the proxy gets no answer that it can use: its error log says why", &[
        cause("the service is down, or the proxy has a wrong address", "curl -v http://SERVICE:PORT from the proxy", "start the service, or correct that address; in a container localhost is that container", NGINX_PROXY).seen_in(&["reverseproxy.DialError", "ERR_NGROK_8012", "connect() failed (111", "connection refused", "connect() failed (113", "connect() failed (10061", "connect() failed (61", "no route to host"]),
        NOT_YOURS,
        cause("\"upstream prematurely closed connection\"", "the service's log", "the worker died or was killed by its own timeout: raise that, or give it memory", "https://github.com/kubernetes/ingress-nginx/issues/11244").seen_in(&["while sending request to upstream", "pass request body failed"]).perhaps(),
        IDLE,
        cause("nginx: \"(13: Permission denied) while connecting\"", "getenforce", "SELinux forbids it: setsebool -P httpd_can_network_connect 1", "https://github.com/retspen/webvirtmgr/issues/639"),
        cause("nginx: \"connect() to unix: ... failed (13\"", "namei -l SOCKET", "let nginx's user write to the socket and pass each directory above; PHP-FPM: listen.owner", "https://www.php.net/manual/en/install.fpm.configuration.php").seen_in(&["connect() to unix:...failed (13: Permission denied) while connecting"]),
        cause("large cookies: \"upstream sent too big header\"", "", "raise proxy_buffer_size of nginx, and proxy_buffers with it", NGINX_PROXY),
        cause("large cookies: \"too big header ... fastcgi://\"", "", "raise fastcgi_buffer_size of nginx, and fastcgi_buffers with it", "https://nginx.org/en/docs/http/ngx_http_fastcgi_module.html").seen_in(&["upstream sent too big header...fastcgi://"]),
        TUNNEL,
        cause("cloudflared: \"reach the origin service\"", "curl -v the address after originService, on that machine",
            "start that service, or correct its address: in Docker its name; https:// if it has TLS", "https://developers.cloudflare.com/cloudflare-one/connections/connect-networks/troubleshoot-tunnels/common-errors/"),
        cause("Apache: \"timeout specified has expired\"", "the service's log shows the request at work",
            "the service takes longer than Apache waits: raise ProxyTimeout, or make it faster", "https://httpd.apache.org/docs/current/mod/mod_proxy.html#proxytimeout"),
        cause("Apache and Tomcat: \"ajp\", \"AH00878\"", "Tomcat's log",
            "Tomcat closes idle connections first, or is overloaded: raise keepAliveTimeout, maxThreads", "https://tomcat.apache.org/tomcat-10.1-doc/config/ajp.html").seen_in(&["AH00992", "AH01030", "AH00893", "AH00877"]),
        cause("Apache: \"AH01102\"", "the service's log", "the service died, or closed an idle connection first: its log says which", "https://httpd.apache.org/docs/current/mod/mod_proxy.html").seen_in(&["Error reading from remote server", "ah00898"]),
        cause("\"connect() to unix:\"", "ls -l SOCKET; ps aux | grep fpm",
            "start what makes this socket, give nginx the same path, and let its user write there", NGINX_PROXY).seen_in(&["connect() to unix:...failed"]),
        cause("\"no live upstreams\"", "the lines before it name the first failure",
            "every server behind nginx has failed: start them; max_fails and fail_timeout say how long it waits", NGINX_PROXY),
        cause("Envoy: \"started{protocol_error\"", "curl -v http://SERVICE:PORT",
            "the service answers no right HTTP, as two lengths, or HTTP/2 for 1: correct it, or the port's name", "https://www.envoyproxy.io/docs/envoy/latest/configuration/http/http_conn_man/response_code_details").seen_in(&["502 upe", "flags\":\"UPE", "flags\": \"UPE", "flags=UPE"]),
        cause("nginx: \"sent invalid header\"", "curl -v http://SERVICE:PORT shows the headers",
            "the service sends a header that is none, as with a space in its name: correct it there", "https://github.com/kubernetes/ingress-nginx/issues/12747"),
        cause("Traefik, Caddy: \"caused by: EOF\"", "the service's log", "the service died, wants TLS, or closes idle connections first: a keep-alive timeout of over 120 s", "https://github.com/traefik/traefik/issues/3237").seen_in(&["\"msg\":\"EOF\"", "proxy error: EOF"]),
        cause("Traefik: \"client disconnected\"", "", "harmless: the client went away while it sent", "https://github.com/traefik/traefik/issues/11538"),
        cause("nginx: \"recv() failed (104\"", "the service's log",
            "the worker died, or the service closed an idle connection: its log says which", NGINX_PROXY),
        cause("nginx: \"upstream SSL certificate does not match\"", "",
            "set proxy_ssl_name to the name in that certificate, and proxy_ssl_server_name on", NGINX_PROXY),
        cause("nginx: \"unix: ... temporarily unavailable\"", "ss -lx", "all workers are busy, and the queue is full: more workers (pm.max_children), or a longer backlog", "https://www.php.net/manual/en/install.fpm.configuration.php").seen_in(&["connect() to unix:...failed (11: Resource temporarily unavailable"]),
        cause("nginx: \"SSL handshaking to upstream\"", "openssl s_client -connect SERVICE:PORT -servername NAME", "set proxy_ssl_server_name on; if the service has no TLS, write http:// in proxy_pass", NGINX_PROXY).perhaps(),
        cause("nginx: \"too large http2 frame\", \"FastCGI protocol version\"", "", "the service speaks another protocol: correct the port, or take proxy_pass for plain HTTP", "https://nginx.org/en/docs/http/ngx_http_grpc_module.html"),
        cause("Apache: \"SSL Handshake with remote server\"", "openssl s_client -connect SERVICE:PORT", "the name in ProxyPass must be in the service's certificate, and its CA in SSLProxyCACertificateFile", "https://httpd.apache.org/docs/current/mod/mod_ssl.html").perhaps(),
        cause("HAProxy: \" SH-- \"", "the service's log", "the service closed the connection before its answer: it died, or closes idle connections first", HAPROXY),
        cause("HAProxy: \" PH-- \"", "echo \"show errors\" | socat - /run/haproxy/admin.sock", "the answer of the service is no right HTTP, or its headers are over tune.bufsize", HAPROXY),
        cause("Google: \"failed_to_pick_backend\"", "gcloud compute backend-services get-health NAME", "no backend is healthy: correct the health check, and let the firewall pass Google's probes", "https://cloud.google.com/load-balancing/docs/https/troubleshooting-ext-https-lbs").seen_in(&["failed_to_connect_to_backend"]),
        cause("Google: \"backend_connection_closed\"", "", "the service closes idle connections first: make its keep-alive timeout longer than 600 s", "https://cloud.google.com/load-balancing/docs/https/troubleshooting-ext-https-lbs").perhaps(),
        cause("Azure: \"Application-Gateway\"", "Backend health of the gateway", "no backend passes the probe: correct its path, host name or certificate, or the firewall", "https://learn.microsoft.com/en-us/azure/application-gateway/application-gateway-troubleshooting-502").perhaps(),
        cause("AWS: \"CloudFront ... connect to the origin\"", "openssl s_client -connect ORIGIN:443 -servername NAME", "the origin's certificate must be valid, and for its name or the Host passed on; or it is down", "https://docs.aws.amazon.com/AmazonCloudFront/latest/DeveloperGuide/http-502-bad-gateway.html").perhaps(),
        cause("HAProxy: \" SD-- \"", "the service's log", "the service closed the connection in the midst of its answer, which the client got in part", HAPROXY),
    ]),
    known(&["Service Unavailable"], "no server behind the proxy takes requests", &[
        cause("no server behind the proxy is up, or passes its health check", "curl -v http://SERVICE:PORT from the proxy", "start the service, or correct its health check or selector", NGINX_PROXY).seen_in(&["no live upstreams", "no healthy upstream", "no available server", "no server is available", "Backend fetch failed", "failure to get a peer"]),
        NOT_YOURS,
        TUNNEL,
        cause("Envoy: \"connection termination\", \"503 UC\"", "",
            "the service stopped, or closes idle connections first: make Envoy's idle_timeout the shorter one",
            "https://github.com/istio/istio/issues/55138").seen_in(&["connection_termination", "flags\":\"UC", "flags\": \"UC", "flags=UC"]).perhaps(),
        cause("with Retry-After, or in a time window", "", "it is overloaded or in maintenance: wait as long as it says", RFC),
        cause("Envoy: \"delayed connect error: 111\"", "kubectl get endpoints NAME",
            "nothing listens on that port of the service: start it, or correct targetPort", "https://istio.io/latest/docs/ops/common-problems/network-issues/"),
        cause("Apache: \"MaxRequestWorkers\"", "apachectl status", "all workers are busy: raise MaxRequestWorkers, or find what keeps them", "https://httpd.apache.org/docs/current/mod/mpm_common.html#maxrequestworkers"),
        cause("Apache: \"AH00957\"", "curl -v http://SERVICE:PORT from the proxy",
            "start the service, or correct ProxyPass; with SELinux: setsebool -P httpd_can_network_connect 1", "https://httpd.apache.org/docs/current/mod/mod_proxy.html").seen_in(&["AH01114", "AH00959", "AH02454", "AH01079"]),
        cause("Envoy: \"503 UH\"", "kubectl get endpoints NAME",
            "no server behind this service is healthy: start one, or correct its selector or health check", ENVOY).seen_in(&["no_healthy_upstream", "flags\":\"UH", "flags\": \"UH", "flags=UH"]),
        cause("HAProxy: \"is DOWN, reason: Layer6\"", "openssl s_client -connect SERVER:PORT",
            "its check fails in TLS: give the server line ca-file, sni, and crt if it wants a certificate", HAPROXY),
        cause("HAProxy: \"is DOWN, reason: Layer7\"", "curl -v http://SERVER:PORT/PATH",
            "the server answers its check with an error: correct the path or Host of option httpchk", HAPROXY),
        cause("HAProxy: \"is DOWN, reason: Layer4 timeout\"", "nc -vz SERVER PORT", "that machine is off, or a firewall drops it: start it, or open the port", HAPROXY),
        cause("HAProxy: \"is DOWN, reason\"", "curl -v http://SERVICE:PORT from the proxy",
            "start this server, or correct its address or health check", HAPROXY),
        cause("HAProxy: \"<NOSRV>\"", "echo \"show servers state\" | socat - /run/haproxy/admin.sock",
            "no server of this backend is up: start one, or correct its health check", HAPROXY).seen_in(&["has no server available"]),
        cause("HAProxy: \"Health check for server\"", "nc -vz SERVER PORT",
            "that server takes no connections or answers wrongly: start it, or correct its port or the check", HAPROXY),
        cause("Envoy: \"reset reason: overflow\"", "",
            "more requests at once than the circuit breaker allows: raise its limits, or add servers", "https://www.envoyproxy.io/docs/envoy/latest/intro/arch_overview/upstream/circuit_breaking").seen_in(&["upstream_overflow", "503 uo", "flags\":\"UO", "flags\": \"UO", "flags=UO"]),
        cause("Envoy: \"503 UF\"", "kubectl get endpoints NAME",
            "no connection to the service: start it, or correct its port; or one side alone speaks TLS", "https://istio.io/latest/docs/ops/common-problems/network-issues/").seen_in(&["flags\":\"UF", "flags\": \"UF", "flags=UF", "reset reason: connection timeout", "connection_failure", "reset reason: connection failure", "remote connection failure"]),
        cause("always after the same time, in the midst of a request", "the duration in the proxy's log",
            "the service's own timeout ends the request: raise it, or answer sooner", "https://github.com/istio/istio/issues/51619"),
        cause("nginx: \"limiting requests\", \"limiting connections\"", "", "nginx refused it by its own limit: raise rate or burst of limit_req, or limit_conn, if it is too low", "https://nginx.org/en/docs/http/ngx_http_limit_req_module.html"),
        cause("Envoy: \"503 NC\", \"cluster_not_found\"", "istioctl analyze", "the route names a service or subset that is not there: correct it, or add the DestinationRule", ENVOY),
        cause("Envoy: \"503 URX\"", "the service's log", "every try of the proxy failed, and the service may have run each: its log says why", ENVOY),
        cause("HAProxy: \" SC-- \"", "nc -vz SERVER PORT", "no server takes the connection: start it, or correct its port; SELinux: haproxy_connect_any", HAPROXY),
        cause("HAProxy: \" sQ-- \"", "", "it waited in the queue for too long: add servers, or raise maxconn of the server line", HAPROXY),
        cause("Envoy: \"reason: protocol error\", \"reason: remote reset\"", "the service's log", "the service speaks another HTTP than Envoy expects, or breaks off: correct the name of its port", "https://istio.io/latest/docs/ops/configuration/traffic-management/protocol-selection/").perhaps(),
        cause("Envoy does not reach the service", "the flags in Envoy's access log", "start it, correct its port, and give both sides the same TLS", ENVOY).seen_in(&["before headers"]).perhaps(),
    ]),
    known(&["Gateway Timeout"], "the service is too slow for the proxy", &[
        cause("Envoy: \"504 UT\"", "", "raise timeout of the route (15 s by default), or make the service faster",
            "https://www.envoyproxy.io/docs/envoy/latest/faq/configuration/timeouts").seen_in(&["upstream request timeout", "response_timeout"]),
        cause("the service takes longer than the proxy waits", "the service's log shows the request at work",
            "raise proxy_read_timeout of nginx, or idle timeout of the balancer; long work belongs in a queue", NGINX_PROXY).seen_in(&["upstream timed out (110", "while reading response header"]),
        cause("nginx: \"while reading response header ... fastcgi://\"", "",
            "raise fastcgi_read_timeout of nginx, and the script's own time limit", "https://github.com/fossar/selfoss/issues/1427"),
        cause("nginx: \"while reading response header ... uwsgi://\"", "",
            "raise uwsgi_read_timeout of nginx", "https://nginx.org/en/docs/http/ngx_http_uwsgi_module.html"),
        cause("the proxy cannot connect at all", "curl -v http://SERVICE:PORT from the proxy",
            "the service is off, or a firewall drops it: start it, or open the port", NGINX_PROXY)
            .seen_in(&["attempted to establish a connection", "upstream timed out...while connecting to upstream", "connect() failed (110", "upstream timed out (110...while connecting to upstream"]),
        cause("nginx: \"while reading response header ... grpc://\"", "", "raise grpc_read_timeout of nginx; for streams grpc_send_timeout too", "https://nginx.org/en/docs/http/ngx_http_grpc_module.html"),
        cause("HAProxy: \" sH-- \"", "", "raise timeout server of that backend, or make the service faster", HAPROXY),
        cause("AWS: \"Endpoint request timed out\"", "", "API Gateway waits 29 s by default: answer sooner, and do long work in the background", "https://docs.aws.amazon.com/apigateway/latest/developerguide/limits.html"),
        NOT_YOURS,
        cause("Traefik: \"caused by: dial tcp\"", "docker network inspect NAME", "both need one network; if the container has several, name it by the label traefik.docker.network", "https://github.com/traefik/traefik/issues/5040").seen_in(&["error=\"dial tcp...i/o timeout"]).perhaps(),
    ]),
    known(&["Content Too Large"], "the same request fails for ever", &[
        cause("PHP: \"POST Content-Length\"", "php -i | grep max (FPM has its own php.ini)", "raise post_max_size and upload_max_filesize in php.ini", "https://www.php.net/manual/en/ini.core.php#ini.post-max-size"),
        cause("Express: \"PayloadTooLargeError\"", "", "raise the limit, 100 KB by default: express.json({ limit: '10mb' })", "https://expressjs.com/en/api.html#express.json"),
        cause("Kestrel: \"max request body size\"", "", "raise MaxRequestBodySize of Kestrel, or [RequestSizeLimit]", "https://learn.microsoft.com/en-us/aspnet/core/fundamentals/servers/kestrel/options"),
        cause("nginx stands in front: \"intended to send too large body\"", "nginx -T | grep client_max_body_size",
            "raise client_max_body_size there, 1 MB by default", NGINX_CORE).seen_in(&["413", "nginx"]).perhaps(),
        cause("nginx allows it", "the service's log", "raise the limit of the service itself, or of the next proxy", RFC),
        cause("\"cloudflare\"", "", "Cloudflare takes 100 MB on its small plans: send it in parts, or by a name that it does not proxy", "https://developers.cloudflare.com/support/troubleshooting/http-status-codes/4xx-client-error/").perhaps(),
        cause("the service names its own limit", "", "send less in one request: split it, or raise that limit", RFC).seen_in(&["DATA_UPLOAD_MAX", "exceeds the capacity limit", "FST_ERR_CTP_BODY_TOO_LARGE", "Body exceeded", "limit is", "size limit", "maximum allowed", "must be smaller than", "http: request body too large"]),
        cause("Spring: \"Maximum upload size exceeded\"", "", "raise spring.servlet.multipart.max-file-size (1 MB by default) and max-request-size", "https://docs.spring.io/spring-boot/appendix/application-properties/index.html"),
    ]),
    known(&["Request Header Fields Too Large", "Request Header Too Large"], "", &[
        cause("a server of Java: \"Header is too large\"", "",
            "delete the cookies; or raise server.max-http-request-header-size, of Jetty requestHeaderSize", "https://docs.spring.io/spring-boot/appendix/application-properties/index.html").seen_in(&["HttpParser", "Request header is too large"]),
        cause("a server of Node", "", "delete the site's cookies; or NODE_OPTIONS=--max-http-header-size=65536",
            "https://nodejs.org/api/cli.html#--max-http-header-sizesize").seen_in(&["localhost:5173", "localhost:3000"]),
        cause("cookies have piled up", "the size of Cookie in the request",
            "delete the cookies; or raise large_client_header_buffers of nginx", NGINX_CORE),
    ]),
    known(&["URI Too Long"], "", &[
        cause("a form or a filter is sent by GET", "", "send it by POST; or raise large_client_header_buffers of nginx", NGINX_CORE),
    ]),
    known(&["Bad Request"], "", &[
        cause("the text beside the status, or the body, says what is wrong", "curl -v shows the body of the answer", "correct that; the same request fails again", RFC),
        cause("nginx: \"Header Or Cookie Too Large\"", "", "delete the cookies of the site; or raise large_client_header_buffers of nginx", NGINX_CORE),
        cause("\"plain HTTP request was sent to HTTPS port\"", "", "write https:// in the address", "https://nginx.org/en/docs/http/ngx_http_ssl_module.html"),
        cause("\"WebSocket handshake\"", "", "let the proxy pass the headers Upgrade and Connection, by HTTP/1.1",
            "https://nginx.org/en/docs/http/websocket.html").perhaps(),
        cause("nginx: \"No required SSL certificate\"", "", "the site wants a client certificate: send one, as by curl --cert and --key", "https://nginx.org/en/docs/http/ngx_http_ssl_module.html"),
        cause("Apache: \"header field exceeds server limit\"", "", "delete the cookies of the site; or raise LimitRequestFieldSize", "https://httpd.apache.org/docs/current/mod/core.html#limitrequestfieldsize"),
        cause("HAProxy: \"<BADREQ>\"", "echo \"show errors\" | socat - /run/haproxy/admin.sock", "what came is no right HTTP: TLS on a plain port, or headers over tune.bufsize; harmless of scanners", HAPROXY),
    ]),
    known(&["Unauthorized"], "the credentials are wrong: no repeat helps", &[
        cause("the key or token is missing, wrong, or of another account", "curl -v shows what is sent, and WWW-Authenticate", "send the right one in Authorization; look for an empty variable, and for spaces or quotes in it", RFC),
        cause("nginx: \"in slice response\"", "", "its slice module wants 206 for each part: pass Authorization on, or switch slice off",
            "https://nginx.org/en/docs/http/ngx_http_slice_module.html"),
        cause("Envoy: \"Jwks doesn't have key\"", "", "the token is of another issuer, or its keys were renewed: correct jwksUri; wait some minutes", "https://istio.io/latest/docs/reference/config/security/request_authentication/"),
        cause("nginx: \"password mismatch\"", "", "the password is not that of auth_basic_user_file: give the right one; htpasswd sets a new one", "https://nginx.org/en/docs/http/ngx_http_auth_basic_module.html"),
        cause("the token has run out", "curl -v shows WWW-Authenticate", "renew it; a clock that is wrong ends it early", RFC).seen_in(&["expired"]).perhaps(),
        cause("after a redirect to another host", "curl -vL",
            "clients drop Authorization there: use the last address at once", "https://curl.se/docs/manpage.html"),
    ]),
    known(&["Forbidden"], "", &[
        cause("the user or token lacks the right; the text may name it", "curl -v shows the body of the answer", "grant it in the service, or take a token that has it", RFC),
        cause("AWS: \"Missing Authentication Token\"", "", "API Gateway has no such path or method in that stage: correct the address, or deploy the API", "https://docs.aws.amazon.com/apigateway/latest/developerguide/supported-gateway-response-types.html").perhaps(),
        cause("Apache: \"AH01630\", \"AH01797\"", "", "Require all granted in the <Directory> or <Location> of that path", "https://httpd.apache.org/docs/current/howto/access.html"),
        cause("Apache: \"AH00035\", \"AH00132\"", "namei -l FILE", "let Apache's user read the file and pass every directory above: chmod o+x", "https://cwiki.apache.org/confluence/display/httpd/13PermissionDenied"),
        cause("\"AH01276\", \"directory index of\"", "ls -l FOLDER", "the folder has no index file: add one, or correct root and index (Apache: DirectoryIndex)", "https://nginx.org/en/docs/http/ngx_http_index_module.html"),
        TUNNEL,
        cause("nginx: \"(13: Permission denied)\"", "namei -l FILE", "let nginx's user read the file and pass every directory above", "https://nginx.org/en/docs/http/ngx_http_index_module.html"),
        cause("it works in a browser", "", "a filter takes the program for a robot: send a User-Agent of your own, or ask the site's owner", RFC).seen_in(&["cf-mitigated", "Request blocked", "Ray ID"]).perhaps(),
        cause("\"CSRF token\", \"CSRF verification\"", "", "send the token of the form with the request, and its cookie", "https://docs.djangoproject.com/en/stable/ref/csrf/").seen_in(&["CSRF cookie", "CSRF Failed", "CSRF check"]),
        cause("Istio: \"RBAC: access denied\"", "kubectl get authorizationpolicy -A", "no AuthorizationPolicy allows this caller, port and path: add a rule for it", "https://istio.io/latest/docs/ops/common-problems/security-issues/").seen_in(&["rbac_access_denied"]),
        cause("nginx: \"access forbidden by rule\"", "", "a deny rule of nginx refused it: harmless of strangers; else allow that address in the location", "https://nginx.org/en/docs/http/ngx_http_access_module.html"),
        cause("\"ModSecurity\"", "its audit log names the rules", "if the request is honest, exclude the rule that matched for this path; not 949110, which sums up all", "https://coreruleset.org/docs/"),
        cause("\"WebSocket handshake\"", "", "the server refuses the Origin or the login: allow that origin there; a proxy must pass Host on", "https://www.rfc-editor.org/rfc/rfc6455#section-10.2").seen_in(&["rejected WebSocket connection", "Expected HTTP 101", "101 Switching Protocols", "Handshake status"]).perhaps(),
        cause("Apache: \"have permission to access /\"", "Apache's error log", "let Apache's user read it, add an index file; only if all may see it: Require all granted there", "https://httpd.apache.org/docs/current/howto/access.html").perhaps(),
        cause("a script of Python: \"urllib.error\"", "the same address in a browser", "the site refuses Python's User-Agent: name your program in that header, or take the site's API", "https://docs.python.org/3/howto/urllib2.html#headers").perhaps(),
    ]),
    known(&["Not Found"], "", &[
        cause("the name, the path or the version is wrong", "curl -v shows the body of the answer", "correct it; the text beside the status may say what is missing", RFC),
        cause("Envoy: \"404 NR\"", "istioctl proxy-config routes POD", "no route fits this host and path: correct hosts and match of the VirtualService", "https://istio.io/latest/docs/ops/common-problems/network-issues/").seen_in(&["route_not_found"]),
        cause("Go, Traefik: \"404 page not found\"", "curl -v with the right Host", "no route has this host and path: correct the router's rule, or the path", "https://doc.traefik.io/traefik/routing/routers/"),
        cause("nginx: \"open() ... failed (2\"", "ls -l FILE", "correct root or alias; an app with its own routes needs try_files $uri /index.html", NGINX_CORE).seen_in(&["is not found (2: "]),
        cause("\"default backend - 404\", \"no Route matched\"", "kubectl describe ingress", "no rule of the gateway has this host and path: correct them, or the class of the ingress", "https://kubernetes.io/docs/concepts/services-networking/ingress/"),
        cause("PHP-FPM: \"Primary script unknown\"", "SCRIPT_FILENAME in nginx's configuration",
            "the path is not there for PHP-FPM: correct root, or mount the files into its container too",
            "https://nginx.org/en/docs/http/ngx_http_fastcgi_module.html"),
        cause("behind a proxy: it cuts or keeps a part of the path", "the path in the service's log",
            "with a / at its end proxy_pass replaces the location, without one it does not", NGINX_PROXY),
        gone(RFC, &[
            "DELETE /{} HTTP/{} 404", "DELETE /{} 404", "DELETE {}://{} 404", "DELETE {}://{} resulted in a `404",
        ]),
    ]),
    known(&["Method Not Allowed"], "", &[
        cause("the address has no such method", "curl -v shows Allow", "send a method that it has, or add yours to the route", RFC).seen_in(&["Supported methods: ", "not allowed for the requested URL", "Request method"]),
        cause("a redirect made a GET of the POST", "curl -v shows 301 or 302 before",
            "use the last address at once: https, and the / at the end", RFC),
        cause("nginx serves a file there", "", "a file takes only GET: pass the address on by proxy_pass, or correct it", NGINX_CORE).seen_in(&["405 Not Allowed"]).perhaps(),
    ]),
    known(&["Too Many Requests"], "more is sent than is allowed", &[
        cause("more comes in a time than the service allows", "curl -v shows Retry-After", "wait that long, or longer after each try, and send fewer at once", "https://www.rfc-editor.org/rfc/rfc6585.html"),
        cause("many programs share one address or token", "", "log in, or give each its own: limits are by user", "https://www.rfc-editor.org/rfc/rfc6585.html").seen_in(&["api rate limit exceeded"]).perhaps(),
    ]),
    known(&["Proxy Authentication Required"], "", &[
        cause("the proxy wants a login", "env | grep -i proxy", "write it into the address: http://USER:PASSWORD@PROXY:PORT; npm config set proxy", RFC),
    ]),
    known(&["Client Closed Request"], "clients give up before the answer", &[
        cause("always after the same time", "request_time in nginx's access log",
            "the client, or a balancer before nginx, has a shorter timeout: align them, or answer faster", NGINX_CORE),
        cause("now and then", "", "harmless: people close pages", NGINX_CORE),
    ]),
    known(&["Request Timeout"], "", &[
        cause("nginx: \"client timed out\"", "", "the client was too slow to send or to read: client_body_timeout, send_timeout of nginx", NGINX_CORE),
        cause("a browser or balancer opened a connection and sent nothing", "", "harmless: it was to be kept for later", RFC),
        cause("large uploads over slow lines", "", "raise client_body_timeout of nginx", NGINX_CORE),
        cause("HAProxy: \"cR--\"", "",
            "no whole request came within timeout http-request: mostly an idle client; raise it for slow ones", "https://github.com/haproxy/haproxy/issues/1708"),
    ]),
    known(&["Internal Server Error"], "the program has a fault: its log has the trace", &[
        cause("nginx: \"worker_connections are not enough\"", "", "raise worker_connections in the block events of nginx",
            "https://nginx.org/en/docs/ngx_core_module.html"),
        cause("nginx: \"redirection cycle\"", "", "try_files or error_page leads to itself: name a file that exists", NGINX_CORE),
        cause("every time, for one request", "the service's log", "the text beside the status or that log says what failed: mend that, or tell the service's owner", RFC),
        cause("for every request since a change", "the service's log", "go back one release, or correct the configuration", RFC),
    ]),
    known(&["Web Server Is Down", "Connection Timed Out"], "Cloudflare cannot reach your server", &[
        cause("your server is down, or a firewall blocks Cloudflare", "curl -v your server's own address", "start it, on 443 for the mode Full; allow Cloudflare's addresses; correct the record in DNS", CLOUDFLARE),
        NOT_YOURS,
    ]),
    known(&["A Timeout Occurred"], "", &[
        cause("the answer takes over 100 s", "", "do long work in the background, and ask for its outcome; or use a name that is not proxied", CLOUDFLARE),
    ]),
    known(&["Web Server Returned an Unknown Error"], "", &[
        cause("your server crashed, closed early, or sent too large headers", "its log, at the same second", "mend that; send fewer cookies, and allow Cloudflare's addresses", CLOUDFLARE),
    ]),
    known(&["Found", "Temporary Redirect", "Permanent Redirect"], "", &[
        cause("httpx: \"Redirect response\"", "", "it follows no redirect by itself: ask for the address in Location, or give follow_redirects=True", "https://www.python-httpx.org/compatibility/#redirects"),
    ]),
    known(&["Upgrade Required"], "", &[
        cause("a proxy speaks HTTP/1.0 to Envoy or to a WebSocket", "", "set proxy_http_version 1.1 in nginx; for a WebSocket pass Upgrade and Connection on", "https://istio.io/latest/docs/ops/common-problems/network-issues/").seen_in(&["low_version"]),
    ]),
    known(&["Conflict"], "", &[
        cause("the thing is there already, or was changed meanwhile", "curl -v shows the body of the answer", "read it anew, then decide", RFC),
        cause("\"already exists\", \"feed already contains\"", "", "it was made before, perhaps by your own first try: use it, or take another name or version", RFC),
    ]),
    known(&["Unsupported Media Type"], "", &[
        cause("the body is sent without its type", "curl -v: content-type", "send Content-Type: application/json with the body", RFC),
    ]),
    known(&["Unprocessable Content"], "", &[
        cause("the body can be read, and a value in it is not allowed", "curl -v shows the body of the answer", "it names the field: correct that one", RFC),
    ]),
    known(&["Expectation Failed"], "", &[
        cause("curl asks first whether it may send", "", "curl -H 'Expect:' leaves the question out", "https://everything.curl.dev/http/post/expect100.html"),
    ]),
    known(&["Misdirected Request"], "", &[
        cause("one connection is used for two sites", "curl -v --http1.1", "give both sites the same certificate and SSL settings; a proxy must send the right server name", "https://httpd.apache.org/docs/current/mod/mod_http2.html"),
        cause("Apache: \"Server Name Indication\"", "", "nginx before it must send the name: proxy_ssl_server_name on; proxy_ssl_name $host", NGINX_PROXY).perhaps(),
    ]),
    known(&["Insufficient Storage"], "", &[
        cause("the disk or the user's share there is full", "df -h, on the server", "free space, or raise the quota; Nextcloud: the user's settings", "https://www.rfc-editor.org/rfc/rfc4918#section-11.5"),
    ]),
    known(&["Network Authentication Required"], "", &[
        cause("the network wants a login, as in a hotel", "", "open any http:// page in a browser, and log in there", "https://www.rfc-editor.org/rfc/rfc6585#section-6"),
    ]),
    known(&["SSL Handshake Failed", "Invalid SSL Certificate"], "Cloudflare makes no TLS connection to your server", &[
        cause("the server behind Cloudflare has no valid certificate", "openssl s_client -connect ORIGIN:443 -servername NAME",
            "install Cloudflare's origin certificate there; mode Full takes any, even a forged one", "https://developers.cloudflare.com/ssl/origin-configuration/ssl-modes/"),
    ]),
    known(&["Origin Is Unreachable"], "Cloudflare cannot reach your server", &[
        cause("the address in DNS is an old one, or has no route", "ping your server's own address", "correct the A and AAAA records of this name in Cloudflare's DNS", CLOUDFLARE),
    ]),
];
