// Runs the recognizer in a worker, which has no network access.
const files = new FileReaderSync();
let wasm, file, at, before, of, last;

// Copies the next bytes of the file into WebAssembly memory.
function read(to, length) {
  const part = new Uint8Array(files.readAsArrayBuffer(file.slice(at, at + length)));
  new Uint8Array(wasm.memory.buffer, to, part.length).set(part);
  at += part.length;
  if (performance.now() > last + 50) {
    last = performance.now();
    postMessage({ type: "read", name: file.name, at: before + at, of });
  }
  return part.length;
}

function write(text) {
  // `room` may grow the WebAssembly memory, which detaches the old buffer.
  const bytes = new TextEncoder().encode(text), to = wasm.room(bytes.length);
  new Uint8Array(wasm.memory.buffer, to, bytes.length).set(bytes);
}

const text = (length) => new TextDecoder().decode(new Uint8Array(wasm.memory.buffer, wasm.output(), length));

async function start(packed) {
  const bytes = Uint8Array.from(atob(packed), (letter) => letter.charCodeAt(0));
  const plain = new Blob([bytes]).stream().pipeThrough(new DecompressionStream("gzip"));
  const response = new Response(plain, { headers: { "content-type": "application/wasm" } });
  wasm = (await WebAssembly.instantiateStreaming(response, { env: { read } })).instance.exports;
  postMessage({ type: "ready" });
}

function scan(all, now) {
  [before, of, last] = [0, all.reduce((sum, one) => sum + one.size, 0), performance.now()];
  wasm.start(now);
  for (file of all) {
    at = 0;
    write(file.name);
    wasm.scan();
    before += file.size;
  }
  const data = JSON.parse(text(wasm.report()));
  if (data.failed.length && !data.bytes) postMessage({ type: "failed", why: data.failed.map(({ file, error }) => `${file}: ${error}`).join("; ") });
  else postMessage({ type: "report", data });
}

onmessage = ({ data }) => {
  const cannot = (error) => postMessage({ type: "failed", why: `This browser cannot run the recognizer: ${error.message}` });
  if (data.wasm) start(data.wasm).catch(cannot);
  else if (data.files) scan(data.files, data.now);
  else if (data.page) postMessage({ type: "page", html: text(wasm.page()) });
  else {
    write(data.matches ? `${data.line}\n${data.matches}` : data.line);
    postMessage({ type: "answer", id: data.id, html: text(data.matches ? wasm.explain_matches() : wasm.explain()) });
  }
};
