// The start page. This script searches code names. It passes log lines and files to the worker, which runs the
// recognizer as WebAssembly.
const $ = (id) => document.getElementById(id);
const [line, answer, names] = ["line", "answer", "names"].map($);
const all = codes.split("\n").map((text) => ({ text: text.toLowerCase(), fields: text.split("\t") }));

// Finds the codes whose name, number or alias contains the text. Exact matches come first, followed by prefix matches.
function search(text) {
  const wanted = text.trim().toLowerCase().replace(/^(\w+):(?=\S)/, "$1/");
  if (!wanted || /\s/.test(wanted)) return [];
  const rank = (text) => {
    const fields = text.split("\t");
    if (fields.includes(wanted)) return 0;
    return fields.some((field) => field.startsWith(wanted)) ? 1 : text.includes(wanted) ? 2 : 3;
  };
  const found = all.map(({ text, fields }) => ({ rank: rank(text), fields }));
  return found.filter(({ rank }) => rank < 3).sort((a, b) => a.rank - b.rank);
}

// Returns the file path of a page, such as `fauna/time_out/index.html#@503`.
const file = (page) => page.replace(/#|$/, "/index.html$&");
const code = ({ fields: [page, number, name] }) => `${page.split("/")[0]}:${number || name}`;

function list(found) {
  names.replaceChildren(...found.slice(0, 12).map(({ fields: [page, number, name] }) => {
    const link = document.createElement("a");
    link.href = file(page);
    link.textContent = name;
    const small = document.createElement("span");
    small.textContent = ` ${page.split("/")[0]} ${number}`;
    link.append(small);
    return link;
  }));
}

let worker, ready = false, asked = 0, shown = 0, reading;

function ask() {
  const text = line.value.trim(), found = search(text);
  // The worker gets every exact match, so that it can warn if they disagree about the write.
  const matches = found.filter(({ rank }) => rank === 0).map(code).join("\n");
  // An exact match is explained, and the other matches are listed.
  const [exact] = ready && found[0]?.rank === 0 ? found.splice(0, 1) : [];
  list(found);
  if (!text || (found.length > 0 && !exact)) answer.replaceChildren();
  else if (ready) worker.postMessage({ line: text, matches, id: ++asked });
}

function scan(files) {
  if (!files.length) return;
  reading = [...files];
  answer.replaceChildren();
  names.replaceChildren();
  $("log").hidden = true;
  $("reading").hidden = false;
  $("progress").value = 0;
  $("read").textContent = "Starting";
  if (ready) worker.postMessage({ files: reading, now: Date.now() });
}

const megabytes = (bytes) => Math.ceil(bytes / 1e6);
const handlers = {
  ready() {
    ready = true;
    if (line.value) ask();
    if (reading) scan(reading);
  },
  answer({ id, html }) {
    if (id < shown || !line.value.trim()) return;
    shown = id;
    answer.innerHTML = html;
  },
  read({ name, at, of }) {
    $("progress").value = at / of;
    $("read").textContent = `${name}: ${megabytes(at)} of ${megabytes(of)} MB`;
  },
  report({ data }) {
    reading = undefined;
    $("reading").hidden = true;
    $("log").hidden = false;
    render(data, $("report"), { href: file });
    $("log").scrollIntoView();
  },
  failed({ why }) {
    reading = undefined;
    $("reading").hidden = true;
    answer.textContent = why;
  },
  page({ html }) {
    const link = document.createElement("a");
    link.href = URL.createObjectURL(new Blob([html], { type: "text/html" }));
    link.download = "report.html";
    link.click();
    setTimeout(() => URL.revokeObjectURL(link.href), 60_000);
  },
};

function start() {
  const source = URL.createObjectURL(new Blob([tool.worker], { type: "text/javascript" }));
  worker = new Worker(source);
  worker.onmessage = ({ data }) => handlers[data.type](data);
  worker.onerror = (error) => handlers.failed({ why: `The recognizer failed: ${error.message}. Reload the page.` });
  worker.postMessage({ wasm: tool.wasm });
}

line.addEventListener("input", ask);
line.addEventListener("keydown", (event) => {
  // Enter opens the page of the first result.
  if (event.key !== "Enter" || event.shiftKey) return;
  event.preventDefault();
  (answer.querySelector("a") ?? names.querySelector("a"))?.click();
});
line.addEventListener("paste", (event) => {
  const text = event.clipboardData.getData("text");
  if (text.split("\n", 40).length < 40) return;
  event.preventDefault();
  scan([new File([text], "pasted text")]);
});
$("files").addEventListener("change", (event) => scan(event.target.files));
$("save").addEventListener("click", () => worker.postMessage({ page: true }));
$("stop").addEventListener("click", () => {
  worker?.terminate();
  ready = false;
  reading = undefined;
  $("reading").hidden = true;
  start();
});
addEventListener("dragover", (event) => {
  event.preventDefault();
  document.body.classList.add("over");
});
for (const end of ["dragleave", "drop"]) addEventListener(end, () => document.body.classList.remove("over"));
addEventListener("drop", (event) => {
  event.preventDefault();
  if (event.dataTransfer.files.length) return scan(event.dataTransfer.files);
  line.value = event.dataTransfer.getData("text");
  ask();
});

line.value = new URLSearchParams(location.search).get("q") ?? line.value;
if (line.value) ask();
$("tool").addEventListener("load", start);
