// Starts a scripted server on an HTTP/1.1 port and an HTTP/2 port, and prints both ports. Then, for each JSON line
// {port, stream, script} on stdin, calls the server with the JavaScript driver and prints the class of the exception.
//
// The query or stream token specifies the response as JSON {status, body}. If there is no status, the server reads the
// whole request and drops the connection.
const fauna = require("fauna");
const http = require("node:http");
const http2 = require("node:http2");
const TIMEOUT_MS = 60_000;

function respond(request, response) {
  let text = "";
  request.on("data", (part) => (text += part));
  request.on("end", () => {
    const { query, token } = JSON.parse(text);
    const { status, body } = JSON.parse(token ?? query.fql.join(""));
    if (status) {
      response.writeHead(status, { "content-type": "application/json" });
      response.end(body);
    } else {
      cut(request);
    }
  });
}

// Resets only the HTTP/2 stream, because driver 2.5.0 hangs if the whole session is closed.
function cut({ stream, socket }) {
  if (stream) stream.close(http2.constants.NGHTTP2_INTERNAL_ERROR);
  else socket.destroy();
}

async function raised({ port, stream, script }) {
  const endpoint = new URL(`http://127.0.0.1:${port}`);
  const client = new fauna.Client({ secret: "x", endpoint, max_attempts: 1, query_timeout_ms: TIMEOUT_MS, client_timeout_buffer_ms: TIMEOUT_MS });
  const late = setTimeout(() => {
    console.error(`the driver returned no result for ${script} within ${TIMEOUT_MS} ms`);
    process.exit(1);
  }, TIMEOUT_MS);
  try {
    if (stream) for await (const _ of client.stream(new fauna.StreamToken(script)));
    else await client.query(fauna.fql([script]));
    return "none";
  } catch (error) {
    return error.constructor.name;
  } finally {
    clearTimeout(late);
    client.close();
  }
}

async function main() {
  const ports = [http, http2].map((kind) => kind.createServer(respond).listen(0, "127.0.0.1"));
  await Promise.all(ports.map((server) => require("node:events").once(server, "listening")));
  console.log(ports.map((server) => server.address().port).join(" "));
  for await (const line of require("node:readline").createInterface(process.stdin)) {
    console.log(await raised(JSON.parse(line)));
  }
  process.exit();
}

main();
