//! HTTP and gRPC: status lines, access logs, and how clients of both print a status.

use derrno::http2::{GOAWAY, RESET};
use derrno::{Domain, grpc, http2};

use super::general::{self, *};
use super::proxies::said;
use crate::codes::Client;
use crate::finding::{Evidence, Layer};
use crate::form::{Sign::*, *};

pub(super) const SYSTEMS: &[System] = &[
    System {
        domains: &[Domain::HTTP],
        words: &["http"],
        layer: Layer::Protocol,
        codes: &[
            // `HTTP/1.1 503 Service Unavailable`; in an access log `"GET / HTTP/1.1" 404`.
            CodeForm::new(
                Domain::HTTP,
                &[
                    "http/1.0 {status}",
                    "http/1.1 {status}",
                    "http/2 {status}",
                    "http/2.0 {status}",
                    "http/3 {status}",
                    "http/1.0\" {status}",
                    "http/1.1\" {status}",
                    "http/2\" {status}",
                    "http/2.0\" {status}",
                    "http/3\" {status}",
                ],
                &[(&[], SURE)],
            ),
            CodeForm::new(
                Domain::HTTP,
                &[
                    // `HTTP 503`, `HTTP Error 404`, `HTTP status code: 502`; git: `HTTP code = 502`
                    "http{words} {status}",
                    "http code={status}",
                    // requests, with a reason of the service's own
                    "exceptions.httperror: {status}",
                    // grpc-js
                    "received http2 header with status={status}",
                    "http error! status={status}",
                    // Access logs in an order of their own, and in JSON
                    "http/1.0{*}status={status}",
                    "http/1.1{*}status={status}",
                    "http/2.0{*}status={status}",
                    // curl and git
                    "requested url returned error={status}",
                    // Envoy, and many services that log in JSON
                    "response_code={status}",
                    "status_code={status}",
                    "statuscode={status}",
                    // npm
                    "npm err! code e{status}",
                    "npm error code e{status}",
                    // reqwest
                    "reqwest::error { kind: status({status}",
                    // axios, AWS, and many in Go, Python and .NET
                    "status code={status}",
                    "unexpected response status={status}",
                    "responded with status={status}",
                    "responded with a status of={status}",
                    "response status code does not indicate success={status}",
                    "returned http response code={status}", // Java
                    "remote server returned an error={status}",
                    "googleapi: error={status}",
                    "api error ({status}", // Docker's
                    "response code={status}",
                    "unexpected server response={status}", // WebSockets of node
                    "too many {status} error responses",   // urllib3
                    "http probe failed with statuscode={status}",
                    // Spring and Feign
                    "httpclienterrorexception{*} {status}",
                    "httpservererrorexception{*} {status}",
                    "feignexception{*}[{status}",
                    "http failure response for {*}: {status}", // Angular
                    "resulted in a `{status}",                 // Guzzle
                    "githubexception: {status}",
                    "apiexception: ({status}", // Kubernetes in Python
                    "return code is={status}", // Maven
                    "<httperror {status}",     // Google in Python
                    "failed with status={status}",
                    "responded with error={status}",
                    "unexpected http code{*}: {status}",
                    "statuscodeerror={status}",
                    "has a status code of={status}",        // Dio
                    "unacceptablestatuscode(code={status}", // Alamofire
                    "transporterror({status}",              // Elasticsearch
                    "authenticationexception({status}",
                    "an error occurred ({status}", // botocore
                    "net::err_failed {status}",
                    "err_pnpm_fetch_{status}",
                    "connect tunnel failed, response {status}",
                    "access denied with code {status}", // ModSecurity
                ],
                &[(&[], LIKELY)],
            ),
            CodeForm::new(
                Domain::HTTP,
                &[
                    "unexpected {status}",
                    "received {status}",
                    "received a {status}",
                    "returned {status}",
                    "returned a {status}",
                    "got a {status}",
                ],
                &[(&[Between(400, 599), Before(&[" response", " status", " error"])], LIKELY)],
            ),
            // OpenAI and its like: `Error code: 429 - {`; Vault: `Code: 403. Errors:`
            CodeForm::new(
                Domain::HTTP,
                &["error code={status}", "code={status}", "api error={status}", "error: {status}"],
                &[(&[Before(&[" - {", " {\"", " Overloaded", ". Errors:"])], LIKELY)],
            ),
            CodeForm::new(
                Domain::HTTP,
                &["status={status}"],
                &[(
                    &[
                        Between(400, 599),
                        Mentions(&["http", "request is", "requestfailed", "request failed"]),
                    ],
                    LIKELY,
                )],
            ),
        ],
        messages: &[
            Messages::new(
                Domain::HTTP,
                421,
                &[MESSAGE],
                &["The client needs a new connection for this request"],
            ), // Apache
            said(
                429,
                &[
                    "API rate limit exceeded for", // GitHub
                    "You have exceeded a secondary rate limit",
                    "You exceeded your current quota, please check your plan", // OpenAI, Gemini
                    "toomanyrequests: ",                                       // Docker Hub
                    "(ThrottlingException) when calling",                      // AWS
                    "(Throttling) when calling",
                    "(TooManyRequestsException) when calling",
                    "(RequestLimitExceeded) when calling",
                    "(ProvisionedThroughputExceededException) when calling",
                    "ThrottlingException: Rate exceeded",
                ],
            ),
            said(
                403,
                &[
                    "is forbidden: User \"{user}\" cannot", // Kubernetes
                    "(AccessDenied) when calling",          // AWS
                    "(AccessDeniedException) when calling",
                    "(UnauthorizedOperation) when calling",
                    "(SignatureDoesNotMatch) when calling",
                    "request signature we calculated does not match",
                    "Access Key Id you provided does not exist",
                    "<Code>AccessDenied</Code>",
                    "(InvalidAccessKeyId) when calling",
                    "(InvalidClientTokenId) when calling",
                    "(UnrecognizedClientException) when calling",
                    "(RequestTimeTooSkewed) when calling",
                    "(ExpiredToken) when calling",
                    "(ExpiredTokenException) when calling",
                    "is not authorized to perform: ",
                    "AccessDenied: Access Denied",
                    "Blocked request. This host", // Vite, Rails
                    "Invalid Host header",
                    "Blocked hosts: ",
                    "You don't have permission to access {path} on this server", // Apache
                    "Forbidden (CSRF",                                           // Django
                    "Forbidden (Origin checking failed",
                    "\"Missing Authentication Token\"", // API Gateway of AWS
                ],
            ),
            said(
                401,
                &[
                    "invalid_client", // OAuth
                    "Jwt is missing", // Envoy
                    "Jwt is expired",
                    "Jwt verification fails",
                    "Jwks doesn't have key to match kid or alg from Jwt",
                    "security token included in the request is expired",
                    "security token included in the request is invalid",
                    "authorization failed: no basic auth",
                    // A registry of images
                    "unauthorized: authentication required",
                    "unauthorized: incorrect username or password",
                    "unauthorized: access to the requested resource is not authorized",
                ],
            ),
            said(
                404,
                &[
                    "(NoSuchBucket) when calling",
                    "(NoSuchKey) when calling",
                    "The specified key does not exist",
                    "The specified bucket does not exist",
                ],
            ),
            Messages::new(Domain::HTTP, 404, &[PHRASE], &["Cannot GET /", "Cannot POST /"]), // Express
            // OAuth and Azure, where the line has no status of its own
            Messages::new(
                Domain::HTTP,
                400,
                &[&[(&[Not(&Mentions(&["401 ", " 401"]))], LIKELY)]],
                &["invalid_grant", "AADSTS{n}: "],
            ),
            said(
                405,
                &[
                    "HttpRequestMethodNotSupportedException",
                    "The method is not allowed for the requested URL",
                    "method is not supported for this route",
                    "method is not supported for route",
                ],
            ),
            said(406, &["HttpMediaTypeNotAcceptableException"]),
            said(501, &["(NotImplemented) when calling"]),
            said(
                415,
                &[
                    "HttpMediaTypeNotSupportedException",
                    "Content type '{type}' not supported",
                    "Content-Type '{type}' is not supported",
                ],
            ),
            said(409, &["terminated by other getUpdates request"]),
            said(503, &["(SlowDown) when calling", "Please reduce your request rate"]),
            said(
                400,
                &["redirect_uri_mismatch", "Invalid HTTP_HOST header", "The bucket does not allow ACLs"],
            ),
            said(
                413,
                &[
                    "http: request body too large",
                    "PayloadTooLargeError: request entity too large", // Express
                    "Request body too large. The max request body size is",
                    "Request body exceeded settings.DATA_UPLOAD_MAX_MEMORY_SIZE", // Django
                    "Maximum upload size exceeded",                               // Spring
                    "PHP Warning:  POST Content-Length of",
                ],
            ),
        ],
        // A phrase alone is everybody's.
        names: &[
            phrase("{number} Server Error"), // requests
            phrase("{number} Client Error"),
            phrase("{number}, message='{name}'"), // aiohttp
            phrase("{number}: {name}"),           // wget
            NameForm::new(&[], Names::First, Evidence::Status, &[MESSAGE]).printed("Error {number}: {name}"),
            phrase("{number} ERROR The request could not be satisfied"), // CloudFront
            phrase("{number} - {name}"),                                 // IIS
            phrase("{number} \"{name}\""),                               // Ruby
            phrase("{number}  {name}"),                                  // apt
            phrase("{number} ({name})"),                                 // .NET
            phrase("({number}) {name}"),
            phrase("{name} ({number})"),
            phrase("{name}: {number})"),
            phrase("{number}, {name}"),
            phrase("HTTPError: {name}"),
            phrase("type={name}, status={number}"), // Spring
            phrase("{number},\"error\":\"{name}\""),
            NameForm::new(&[Domain::HTTP], Names::All, Evidence::Status, &[PHRASE])
                .printed("{number} {name}"),
        ],
        ..general::SYSTEM
    },
    System {
        domains: &[Domain::GRPC],
        words: &["grpc*"],
        layer: Layer::Protocol,
        codes: &[
            // A handler that tells of a call of its own has run, whatever became of that call.
            CodeForm::new(
                Domain::GRPC,
                &["rpc error: code={name}"],
                &[(
                    &[
                        Mentions(DIALING),
                        Not(&Later("rpc error: ")),
                        Not(&Earlier("rpc error: ")),
                        Not(&Mentions(&["= internal"])),
                    ],
                    SURE,
                )],
            )
            .in_context(grpc::NOT_SENT),
            CodeForm::new(
                Domain::GRPC,
                &[
                    "rpc error: code={name}",
                    "statuscode.{name}",
                    "status { code={name}",
                    "google.api_core.exceptions.{name}",
                    "call failed with grpc error status. status code={name}",
                    "statusruntimeexception={name}",
                    "statusexception={name}",
                    "status{code={name}",
                    "status(statuscode={name}",
                    "grpc-status={name}",
                    "grpc_status={name}",
                    "grpc.code={name}",
                    "grpc_code={name}",
                    "grpc error (code={name}", // Dart
                    "grpc status code={name}",
                    "rpc error code={name}",
                    "export() failed with status_code={name}", // OpenTelemetry in C++
                ],
                &[(&[], SURE)],
            ),
            // An error of node, as it prints an object: `{ code: 14, details: 'x', metadata: Metadata {`
            CodeForm::new(
                Domain::GRPC,
                &["code={name}"],
                &[(&[Mentions(&["internal_repr", "internalrepr"])], SURE)],
            ),
        ],
        texts: &[
            // `code: 'Internal error', message: ...`
            TextForm::new(&[], &[Client::TONIC], "{text}", &[QUOTED, PREFIXED, TEXT]),
            general::TEXTS,
        ],
        messages: &[
            of_grpc(grpc::UNAUTHENTICATED, &["Request had invalid authentication credentials"]),
            of_grpc(grpc::CANCELLED, &["Cannot invoke RPC on closed channel"]).in_context(grpc::NOT_SENT),
            Messages::new(
                Domain::GRPC,
                grpc::UNAVAILABLE,
                &[MESSAGE],
                &["addrConn.createTransport failed to connect to"],
            )
            .in_context(grpc::NOT_SENT),
            // Google's client of Python names its classes after HTTP.
            of_grpc(
                grpc::UNAVAILABLE,
                &[
                    "google.api_core.exceptions.ServiceUnavailable",
                    "target function, last exception: 503 ",
                    "exceeded, last exception: 503 ",
                ],
            ),
            of_grpc(
                grpc::RESOURCE_EXHAUSTED,
                &["google.api_core.exceptions.TooManyRequests", "ResourceExhausted: 429 "],
            ),
            of_grpc(
                grpc::INTERNAL,
                &["google.api_core.exceptions.InternalServerError", "Internal HTTP2 error"],
            ),
        ],
        // A name alone is everybody's; node prints `14 UNAVAILABLE: No connection`.
        names: &[
            NameForm::new(&[Domain::GRPC], Names::First, Evidence::Name, &[BESIDE_GRPC]).printed("{name}:"),
            // tonic, Ruby, grpcurl
            NameForm::new(&[Domain::GRPC], Names::All, Evidence::Name, &[OWN_NAME])
                .printed("status: {name}, message"),
            NameForm::new(&[Domain::GRPC], Names::All, Evidence::Name, &[OWN_NAME]).printed("GRPC::{name}"),
            NameForm::new(&[Domain::GRPC], Names::All, Evidence::Name, &[GRPCURL]).printed("Code: {name}"),
            NameForm::new(&[Domain::GRPC], Names::First, Evidence::Name, &[OWN_NAME])
                .printed("{number} {name}:"),
            NameForm::new(&[Domain::GRPC], Names::First, Evidence::Name, &[OWN_NAME])
                .printed("Error: {number} {name}"),
        ],
        ..general::SYSTEM
    },
    System {
        domains: &[Domain::HTTP2],
        words: &["http2", "nghttp2*", "rst_stream", "goaway"],
        layer: Layer::Transport,
        codes: &[
            CodeForm::new(
                Domain::HTTP2,
                &[
                    "stream closed with error code={name}",
                    "rst_stream with error code={name}",
                    "rst_stream with code={name}",
                    "<streamreset stream_id{*}error_code={name}",
                    "<streamreset stream_id{*}{name}",
                    // Numbers count streams here: `stream error: stream ID 5; REFUSED_STREAM`
                    "stream error: stream id{*}{name}",
                    "was not closed cleanly{*}{name}",
                    "was not closed cleanly{*}(err={name}",
                    "stream was reset{*}{name}",
                    "error: got rst: {name}", // spdy-transport
                    "was reset by server={name}",
                    "reset(streamid({*}{name}",
                ],
                &[(&[], SURE)],
            )
            .in_context(RESET),
            CodeForm::new(
                Domain::HTTP2,
                &[
                    "session closed with error code={name}",
                    "goaway received{*}http2_error={name}", // gRPC's core
                    "server sent goaway and closed the connection{*}{name}",
                    "goaway(b\"{*}{name}",
                    "<connectionterminated{*}error_code={name}",
                    "<connectionterminated{*}{name}",
                ],
                &[(&[], SURE)],
            )
            .in_context(GOAWAY),
            CodeForm::new(
                Domain::HTTP2,
                // Mint of Elixir: `{:server_closed_connection, :protocol_error, ""}`
                &[
                    "http/2 error code={name}",
                    "{:server_closed_connection,={name}",
                    "{:server_closed_request,={name}",
                ],
                &[(&[], SURE)],
            ),
        ],
        messages: &[
            Messages::new(
                Domain::HTTP2,
                http2::REFUSED_STREAM,
                &[OWN_MESSAGE],
                &["ERR_HTTP2_SERVER_REFUSED_STREAM", "Maximum active streams violated for this connection"],
            ),
            Messages::new(
                Domain::HTTP2,
                http2::PROTOCOL_ERROR,
                &[OWN_MESSAGE],
                &["Error in the HTTP/2 framing layer", "PROTOCOL_ERROR invalid settings id:"],
            ),
            Messages::new(
                Domain::HTTP2,
                http2::STREAM_CLOSED,
                &[OWN_MESSAGE],
                &["http2: stream closed", "Stream closed before write could take place"],
            ),
            // grpc-go and net/http, the JDK
            Messages::new(
                Domain::HTTP2,
                http2::NO_ERROR,
                &[MESSAGE],
                &[
                    "Server's graceful shutdown GOAWAY",
                    "GOAWAY received",
                    "upstream sent goaway with error 0", // nginx
                    "New streams cannot be created after receiving a GOAWAY",
                    ".http2.ConnectionShutdownException",
                    "ERR_HTTP2_GOAWAY_SESSION",
                ],
            )
            .in_context(GOAWAY),
        ],
        names: &[
            NameForm::new(&[Domain::HTTP2], Names::Prefixed(&["NGHTTP2_"]), Evidence::Name, &[OWN_NAME]),
            NameForm::new(&[Domain::HTTP2], Names::Others, Evidence::Name, &[FAULT]),
            // nghttp: `(error_code=REFUSED_STREAM(0x07))`
            NameForm::new(&[Domain::HTTP2], Names::First, Evidence::Name, &[OWN_NAME])
                .printed("{name}(0x{hex}"),
        ],
        ..general::SYSTEM
    },
];

/// What grpc-go says of a call that had no connection.
const DIALING: &[&str] = &["error while dialing", "authentication handshake failed"];

const fn of_grpc(native: i32, texts: &'static [&'static str]) -> Messages {
    Messages::new(Domain::GRPC, native, &[OWN_MESSAGE], texts)
}

/// A status with its phrase, as a client prints them.
const fn phrase(prints: &'static str) -> NameForm {
    NameForm::new(&[], Names::First, Evidence::Status, &[PHRASE]).printed(prints)
}

const PHRASE: &[Rule] = &[(&[Exact], LIKELY)];

const BESIDE_GRPC: &[Rule] = &[(&[Exact, NamedBefore, LongConstant], LIKELY)];
const GRPCURL: &[Rule] = &[(&[Exact, Earlier("ERROR:"), Mentions(&["  message: "])], LIKELY)];

const QUOTED: &[Rule] = &[(&[After(&["code: '"]), Before(&["'"])], SURE)];

/// A fault that other protocols have too, beside a word that names this one. A number there counts streams.
const FAULT: &[Rule] = &[(&[Not(&Exact)], NO), (&[Is(&["no_error"])], NO), (&[Named, TwoWordConstant], SURE)];
