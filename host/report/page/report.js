// What a log says, as a page. `data` is what `Log::json` of derrno-report gives.
// Texts become nodes of text and never HTML: a line of a log may hold anything.

const SEVERITIES = ["fatal", "error", "warning", "info"];
const SECOND = 1000, MINUTE = 60 * SECOND, HOUR = 60 * MINUTE, DAY = 24 * HOUR;
const TICKS = [SECOND / 4, SECOND, 2 * SECOND, 5 * SECOND, 10 * SECOND, 30 * SECOND, MINUTE, 2 * MINUTE, 5 * MINUTE, 10 * MINUTE,
  30 * MINUTE, HOUR, 2 * HOUR, 6 * HOUR, 12 * HOUR, DAY, 2 * DAY, 7 * DAY, 30 * DAY, 365 * DAY];
const BARS = 160;

/// An element with its properties and children.
function make(name, properties = {}, ...children) {
  const element = name.startsWith("svg:") ? document.createElementNS("http://www.w3.org/2000/svg", name.slice(4)) : document.createElement(name);
  for (const [key, value] of Object.entries(properties)) {
    if (key.startsWith("on")) element.addEventListener(key.slice(2), value);
    else if (value === true) element.setAttribute(key, "");
    else if (value !== false && value != null) element.setAttribute(key, value);
  }
  element.append(...children.filter((child) => child || child === 0));
  return element;
}

const many = (count, one) => `${count.toLocaleString("en")} ${one}${count === 1 ? "" : "s"}`;

// The log's own clock. A log without dates has times of the first day of 1970.
const clock = (ms) => new Date(ms).toISOString().slice(11, 19);
const date = (ms) => (ms < DAY ? "" : new Date(ms).toISOString().slice(0, 10));

const later = (ms) => (ms < MINUTE ? `${(ms / SECOND).toPrecision(2)} seconds` : lasting(ms));

function lasting(ms) {
  const unit = [[DAY, "day"], [HOUR, "hour"], [MINUTE, "minute"], [SECOND, "second"]].find(([length]) => ms >= length);
  return unit ? many(Math.round(ms / unit[0]), unit[1]) : "a moment";
}

/// Fills `element` with the report. `href(page)` gives the address of a code's page, such as `zookeeper/CONNECTIONLOSS`, or null.
export function render(data, element, { href = (page) => data.site && `${data.site}/${page}` } = {}) {
  const codes = data.codes.map((code, place) => ({ ...code, place }));
  const dated = codes.filter((code) => code.first != null);
  const start = Math.min(...dated.map((code) => code.first)), end = Math.max(...dated.map((code) => code.last));
  const hasTimes = dated.length > 0 && end > start;
  const span = Math.max(end - start, 1);
  const wide = Math.max(data.step, span / BARS); // a bar, in milliseconds
  const percent = (ms) => (100 * Math.min(Math.max(ms - start, 0), span)) / span;
  const chosen = { system: "", severity: "", from: start, to: end, order: "worst" };

  // What is there all the time did not begin with what went wrong.
  const isSteady = (code) => {
    const parts = new Set(code.times.map(([at]) => Math.floor((20 * (at - start)) / span)));
    return code.count >= 40 && parts.size >= 15;
  };
  const begun = dated.filter((code) => code.severity !== "info" && !isSteady(code)).sort((a, b) => a.first - b.first);
  begun.slice(0, 9).forEach((code, i) => (code.begun = i + 1));

  const rows = new Map(codes.map((code) => [code, row(code)]));
  const cards = new Map(codes.map((code) => [code, card(code)]));
  const chart = make("div", { class: "chart" });
  const list = make("div", { class: "codes" });
  const status = make("p", { class: "status", role: "status" });

  function row(code) {
    const bars = hasTimes && make("div", { class: "plot" }, plot(code));
    if (bars && code.begun) {
      bars.append(make("span", { class: "begun", style: `left:${percent(start + Math.floor((code.first - start) / wide) * wide)}%`, title: `number ${code.begun} to begin, at ${clock(code.first)}` }, `${code.begun}`));
    }
    const open = () => {
      const shown = cards.get(code).element;
      shown.open = true;
      shown.querySelector("summary").focus({ preventScroll: true });
    };
    const count = make("span", { class: "count" });
    const link = make("a", { href: `#derrno-${code.place}`, onclick: open }, code.code);
    return { element: make("div", { class: `row ${code.severity}` }, link, bars, count), count };
  }

  /// The bars of a code: as high as the root of the count, so that few beside many are seen.
  function plot(code) {
    const bars = new Map();
    for (const [at, count] of code.times) {
      const bar = Math.max(0, Math.floor((at - start) / wide));
      bars.set(bar, (bars.get(bar) ?? 0) + count);
    }
    const most = Math.max(...bars.values()), unit = (1000 * wide) / span, width = Math.max(unit * 0.8, 3).toFixed(1);
    const path = [...bars].map(([bar, count]) => `M${(bar * unit).toFixed(1)} 24h${width}v-${(6 + 18 * Math.sqrt(count / most)).toFixed(1)}h-${width}z`);
    const label = `${many(code.count, "time")}, from ${clock(code.first)} to ${clock(code.last)}`;
    return make("svg:svg", { viewBox: "0 0 1000 24", preserveAspectRatio: "none", role: "img", "aria-label": label }, make("svg:path", { d: path.join("") }));
  }

  function card(code) {
    const count = make("span", { class: "count" }), page = code.page && href(code.page);
    const lines = code.examples.map((example) => ({ example, element: line(example) }));
    const shown = code.causes.filter((cause) => cause.shown), others = code.causes.filter((cause) => !cause.shown);
    const stayed = code.last - code.first >= MINUTE ? `It stayed for ${lasting(code.last - code.first)}` : "If it stays";
    const element = make("details", { id: `derrno-${code.place}`, class: code.severity, open: code.place < 3 },
      make("summary", {}, make("span", { class: "severity" }, code.severity), make("h2", {}, code.code), count, make("span", { class: "what" }, code.what)),
      make("div", { class: "body" },
        code.write && make("p", { class: code.effect === "maybe_applied" ? "write doubt" : "write" }, code.write),
        code.then && make("p", {}, code.then),
        shown.length > 0 && make("div", { class: "shown" }, make("h3", {}, shown.every((cause) => cause.decides) ? "The log shows the cause" : "The log hints at the cause"), ...causes(shown)),
        (others.length > 0 || code.stays) && make("div", {}, make("h3", {}, code.stays ? `${stayed}: ${code.stays}` : stayed), ...causes(others)),
        code.or.length > 0 && make("p", { class: "muted" }, `The lines may also mean ${code.or.join(", ")}.`),
        page && make("p", {}, make("a", { href: page }, `All about ${code.code}`)),
        lines.length > 0 && make("h3", {}, lines.length < code.count ? `${lines.length} of its ${many(code.count, "event")}` : "Its lines"),
        make("div", { class: "lines" }, ...lines.map((one) => one.element))));
    return { element, count, lines };
  }

  /// The most frequent causes, and the others on demand.
  function causes(all) {
    const items = all.map((cause) => make("li", {}, make("span", {}, cause.sign), cause.check && make("code", {}, cause.check), make("strong", {}, cause.fix)));
    const rest = items.splice(3);
    return [make("ul", { class: "causes" }, ...items),
      rest.length > 0 && make("details", {}, make("summary", {}, many(rest.length, "other cause")), make("ul", { class: "causes" }, ...rest))];
  }

  /// A line with the words that tell the code.
  function told(text, words) {
    const at = text.indexOf(words);
    return at < 0 ? [text] : [text.slice(0, at), make("b", {}, words), text.slice(at + words.length)];
  }

  function line({ file, line, text, words, above, below, time }) {
    const place = data.files.length > 1 ? `${file}:${line}` : `line ${line.toLocaleString("en")}`;
    return make("details", {},
      make("summary", {}, make("span", { class: "muted" }, time == null || text.includes(clock(time)) ? place : `${clock(time)}, ${place}`), make("code", {}, ...told(text, words))),
      make("pre", { tabindex: 0, "aria-label": `around ${place}` }, ...above.map((one) => `${one}\n`), make("mark", {}, ...told(text, words)), ...below.map((one) => `\n${one}`)));
  }

  /// Counts again, for what is chosen.
  function update() {
    const width = data.step, whole = chosen.from <= start && chosen.to >= end;
    const inside = (ms) => ms == null || (ms >= chosen.from && ms <= chosen.to);
    const order = chosen.order === "worst" ? codes : codes.toSorted((a, b) => (a.begun ?? Infinity) - (b.begun ?? Infinity) || a.first - b.first);
    let shown = 0, events = 0;
    for (const code of order) {
      const count = whole ? code.count : code.times.reduce((sum, [at, n]) => sum + (at + width > chosen.from && at <= chosen.to ? n : 0), 0);
      const fits = count > 0 && (!chosen.system || code.system === chosen.system)
        && (!chosen.severity || SEVERITIES.indexOf(code.severity) <= SEVERITIES.indexOf(chosen.severity));
      const { element, count: label, lines } = cards.get(code), line = rows.get(code);
      element.hidden = line.element.hidden = !fits;
      label.textContent = many(count, "time");
      line.count.textContent = count.toLocaleString("en");
      lines.forEach((one) => (one.element.hidden = !inside(one.example.time)));
      chart.append(line.element);
      list.append(element);
      shown += fits;
      events += fits ? count : 0;
    }
    chart.style.setProperty("--from", `${percent(chosen.from)}%`);
    chart.style.setProperty("--to", `${percent(chosen.to)}%`);
    const when = whole || !hasTimes ? "" : `, from ${clock(chosen.from)} to ${clock(chosen.to)}`;
    status.textContent = shown === codes.length && whole ? "" : `Shown: ${many(events, "event")} of ${many(shown, "code")}${when}.`;
    if (hasTimes) [from.value, to.value] = [chosen.from, chosen.to];
    for (const handle of [from, to]) handle.setAttribute("aria-valuetext", clock(Number(handle.value)));
    reset.hidden = status.textContent === "";
  }

  function choose(values) {
    Object.assign(chosen, values);
    if (chosen.from > chosen.to) [chosen.from, chosen.to] = [chosen.to, chosen.from];
    update();
  }

  const handle = (name, label) => make("input", { type: "range", min: start, max: end, step: "any", "aria-label": label,
    oninput: (event) => choose({ [name]: Number(event.target.value) }) });
  const from = handle("from", "from"), to = handle("to", "until");
  if (hasTimes) {
    const tick = TICKS.find((length) => span / length <= 7) ?? TICKS.at(-1), ticks = [];
    const label = (at) => (tick >= DAY ? date(at) : tick >= MINUTE ? clock(at).slice(0, 5) : clock(at));
    for (let at = Math.ceil(start / tick) * tick; at <= end - span / 30; at += tick) {
      ticks.push(make("span", { style: `left:${percent(at)}%` }, label(at)));
    }
    chart.append(make("div", { class: "axis" }, make("div", { class: "range" }, from, to), make("div", { class: "ticks", "aria-hidden": "true" }, ...ticks)));
    chart.addEventListener("pointerdown", drag);
  }

  /// Chooses a time by drawing over the bars.
  function drag(down) {
    const place = down.target.closest(".plot")?.getBoundingClientRect();
    if (!place || down.button !== 0) return;
    const at = (event) => start + span * Math.min(Math.max((event.clientX - place.left) / place.width, 0), 1);
    const first = at(down);
    const move = (event) => Math.abs(event.clientX - down.clientX) > 4 && choose({ from: Math.min(first, at(event)), to: Math.max(first, at(event)) });
    chart.addEventListener("pointermove", move);
    addEventListener("pointerup", () => chart.removeEventListener("pointermove", move), { once: true });
  }

  const select = (name, label, options) => make("label", {}, label,
    make("select", { onchange: (event) => choose({ [name]: event.target.value }) }, ...options.map(([value, text]) => make("option", { value }, text))));
  const systems = [...new Set(codes.map((code) => code.system).filter(Boolean))].sort();
  const severities = SEVERITIES.filter((severity) => codes.some((code) => code.severity === severity));
  const reset = make("button", { type: "button", onclick: () => {
    controls.reset();
    choose({ system: "", severity: "", from: start, to: end, order: "worst" });
  } }, "Show all");
  const controls = make("form", { class: "controls", onsubmit: (event) => event.preventDefault() },
    systems.length > 1 && select("system", "System", [["", "all"], ...systems.map((one) => [one, one])]),
    severities.length > 1 && select("severity", "Severity", [["", "all"], ...severities.slice(0, -1).map((one, i) => [one, i > 0 ? `${one} and worse` : one])]),
    hasTimes && codes.length > 1 && select("order", "Order", [["worst", "worst first"], ["begun", "as it began"]]),
    status, reset);

  element.replaceChildren(make("div", { class: "report" }, ...head(), ...(codes.length > 0 ? [controls, chart, list] : [])));
  update();

  function head() {
    const [file = "", ...files] = data.files, title = files.length > 0 ? `${file} and ${files.length} more` : file;
    const when = !hasTimes ? "" : date(start) === date(end) ? `, ${date(start)} ${clock(start)} to ${clock(end)}` : `, ${date(start)} ${clock(start)} to ${date(end)} ${clock(end)}`;
    const zone = data.zone == null || !hasTimes ? "" : data.zone === 0 ? " UTC" : ` UTC${data.zone < 0 ? "-" : "+"}${clock(Math.abs(data.zone) * MINUTE).slice(0, 5)}`;
    const doubt = codes.filter((code) => code.effect === "maybe_applied").reduce((sum, code) => sum + code.count, 0);
    const step = (when, what, ...rest) => make("p", {}, make("span", { class: "muted" }, when), make("strong", {}, what), ...rest);
    const steps = begun.slice(0, 3).map((code, i) => {
      const when = i === 0 ? `It began at ${clock(code.first)}` : `${later(code.first - begun[0].first)} later`;
      return step(when, code.what, make("a", { href: `#derrno-${code.place}` }, code.code));
    });
    return [
      make("header", {}, make("h1", {}, title),
        make("p", { class: "muted" }, `${many(data.found, "event")} of ${many(codes.length, "code")} in ${many(data.lines, "line")}${when}${zone}`)),
      codes.length === 0 && make("p", {}, "No line speaks of a code that derrno knows."),
      codes.length > 0 && make("div", { class: "story" }, ...steps,
        doubt > 0 && step("Writes in doubt", `${many(doubt, "event")}: read back before you repeat what was written.`)),
    ].filter(Boolean);
  }
}
