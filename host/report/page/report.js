// Renders the data produced by `Log::json`. Log text is untrusted, so it is always inserted as text nodes, never as
// HTML.

const SEVERITIES = ["fatal", "error", "warning", "info"];
const SECOND = 1000, MINUTE = 60 * SECOND, HOUR = 60 * MINUTE, DAY = 24 * HOUR;
const TICKS = [SECOND, 2 * SECOND, 5 * SECOND, 10 * SECOND, 30 * SECOND, MINUTE, 2 * MINUTE, 5 * MINUTE, 10 * MINUTE, 30 * MINUTE,
  HOUR, 2 * HOUR, 6 * HOUR, 12 * HOUR, DAY, 2 * DAY, 7 * DAY, 14 * DAY, 30 * DAY, 90 * DAY, 365 * DAY, 3650 * DAY];
const MAX_BARS = 120;
const VISIBLE_WRITES = 3;
const PLOT = { width: 1000, height: 32, minBar: 3 };

/** Creates an element. Children that are false, null or empty are skipped. */
function make(name, attributes = {}, ...children) {
  const element = name.startsWith("svg:") ? document.createElementNS("http://www.w3.org/2000/svg", name.slice(4)) : document.createElement(name);
  for (const [key, value] of Object.entries(attributes)) {
    if (key.startsWith("on")) element.addEventListener(key.slice(2), value);
    else if (value === true) element.setAttribute(key, "");
    else if (value !== false && value != null) element.setAttribute(key, value);
  }
  element.append(...children.flat().filter(Boolean));
  return element;
}

const number = (count) => count.toLocaleString("en");
const plural = (count, noun) => `${number(count)} ${noun}${count === 1 ? "" : "s"}`;
const sum = (values) => values.reduce((total, value) => total + value, 0);
const clamp = (value, low, high) => Math.min(Math.max(value, low), high);
const button = (text, onclick, attributes) => make("button", { type: "button", onclick, ...attributes }, text);
/** Renders text in backticks as code. */
const prose = (text) => text.split("`").map((part, i) => (i % 2 ? make("code", {}, part) : part));

// Times are already in the log's local time, so they are formatted as UTC.
const clock = (ms) => new Date(ms).toISOString().slice(-13, -5);
const date = (ms) => new Date(ms).toISOString().slice(0, -14);

function duration(ms) {
  const unit = [[DAY, "day"], [HOUR, "hour"], [MINUTE, "minute"], [SECOND / 2, "second", SECOND]].find(([length]) => ms >= 2 * length);
  return unit ? plural(Number((ms / (unit[2] ?? unit[0])).toPrecision(2)), unit[1]) : `${ms} ms`;
}

/** Formats times as briefly as the range of the logs allows. */
function timeFormat({ span, dated, zone }) {
  const hasDays = dated && date(span[0]) !== date(span[1]);
  // An uptime can exceed 24 hours.
  const uptime = (ms) => `${String(Math.floor(ms / HOUR)).padStart(2, "0")}${clock(ms).slice(2)}`;
  const time = (ms) => (!dated ? uptime(ms) : hasDays ? `${date(ms)} ${clock(ms)}` : clock(ms));
  const range = ([from, to]) => (time(from) === time(to) ? time(from) : `${time(from)} to ${dated && date(from) === date(to) ? clock(to) : time(to)}`);
  const offset = zone == null ? "" : zone === 0 ? " UTC" : ` UTC${zone < 0 ? "-" : "+"}${clock(Math.abs(zone) * MINUTE).slice(0, 5)}`;
  const tick = (ms, step) => (!dated ? uptime(ms) : step >= DAY || (hasDays && ms % DAY === 0) ? date(ms) : step >= MINUTE ? clock(ms).slice(0, 5) : clock(ms));
  return { time, range, tick, whole: span && `${dated && !hasDays ? `${date(span[0])} ` : ""}${range(span)}${offset}` };
}

/** Renders a log line. If it does not fit, the text before and after the error is clipped. */
function logLine({ text, words }) {
  const at = words ? text.indexOf(words) : -1;
  if (at < 0) return make("code", { class: "line" }, make("span", { class: "after" }, text));
  return make("code", { class: "line" }, make("span", { class: "before" }, make("bdi", { dir: "ltr" }, text.slice(0, at).replace(/ $/, "\u00a0"))),
    make("b", {}, words), make("span", { class: "after" }, text.slice(at + words.length)));
}

/** Renders examples with their column headings. Each one expands to the full line and its context. */
function examples(all, format) {
  const one = (example) => make("details", {},
    make("summary", {}, make("span", { class: "muted" }, example.time != null && format.time(example.time)),
      make("span", { class: "muted place", title: example.file }, `${example.file.split("/").pop()}:${example.line}`), logLine(example)),
    make("pre", {}, example.above.map((line) => `${line}\n`), make("mark", {}, example.text), example.below.map((line) => `\n${line}`)));
  return make("div", { class: "lines" }, make("div", { class: "headings" }, ["Time", "File and line", "Message"].map((text) => make("span", {}, text))), all.map(one));
}

function causeTable(caption, causes) {
  const columns = [["Cause", "summary"], ["How to check", "check"], ["Fix", "fix"]].filter(([, key]) => causes.some((cause) => cause[key]));
  const source = (cause) => /^https?:/.test(cause.source) && [" ", make("a", { href: cause.source, rel: "noreferrer" }, "(source)")];
  const cell = (cause, [label, key]) => make("td", { "data-label": cause[key] ? label : null }, prose(cause[key]), key === "summary" && source(cause));
  return causes.length > 0 && make("table", {}, make("caption", {}, caption),
    make("thead", {}, make("tr", {}, columns.map(([label]) => make("th", { scope: "col" }, label)))),
    make("tbody", {}, causes.map((cause) => make("tr", {}, columns.map((column) => cell(cause, column))))));
}

/** Renders the details of a code, notice or template. */
function rowDetails(row, format, href) {
  const page = row.page && href(row.page);
  const persistence = row.persisted
    ? `It kept recurring for ${duration(row.persisted[1] - row.persisted[0])}, from ${format.range(row.persisted)}${row.if_persistent ? `, which suggests that ${row.if_persistent}` : ""}.`
    : row.span && `${row.count === 1 || format.time(row.span[0]) === format.time(row.span[1]) ? "It was logged at" : "The events range from"} ${format.range(row.span)}.`;
  return make("div", { class: "body" },
    row.unrecognised ? make("p", {}, make("code", {}, row.title))
      : make("p", {}, prose(row.what), " ", row.write && make("strong", {}, row.write), " ", prose([row.then, row.caveat, row.note].join(" "))),
    row.writes_in_doubt > 0 && row.writes_in_doubt < row.count && make("p", {}, `A write is in doubt in ${number(row.writes_in_doubt)} of these ${number(row.count)} events.`),
    persistence && make("p", {}, prose(persistence)),
    row.or?.length > 0 && make("p", {}, `The lines may also mean ${row.or.join(", ")}.`),
    !row.unrecognised && [causeTable("Causes that some of the lines prove", row.causes), causeTable("Possible causes", row.candidates)],
    row.examples.length > 0 && [make("p", { class: "caption" }, `Examples (${row.examples.length} of ${number(row.count)})`), examples(row.examples, format)],
    page && make("p", {}, make("a", { href: page }, `More about ${row.title}`)));
}

/** Fills `element` with the report. `href(page)` returns the URL of a code's page, such as `zookeeper/CONNECTIONLOSS`, if there is one. */
export function render(data, element, { href = (page) => data.site && `${data.site}/${page}` } = {}) {
  const format = timeFormat(data);
  const hasTimeline = data.span != null && data.span[1] > data.span[0];
  // The timeline spans a whole number of steps, which are aligned in UTC.
  const origin = (data.zone ?? 0) * MINUTE;
  const stepStart = (ms) => origin + Math.floor((ms - origin) / data.step) * data.step;
  const [start, end] = hasTimeline ? [stepStart(data.span[0]), stepStart(data.span[1]) + data.step] : [0, data.step];
  const initial = { search: "", lane: "", severity: "", from: start, to: end };
  const view = { ...initial };
  const isZoomed = () => view.from > start || view.to < end;
  const percent = (ms) => clamp((100 * (ms - view.from)) / (view.to - view.from), 0, 100);

  function show(changes) {
    Object.assign(view, changes);
    update();
  }

  /** Shows a period, widened to whole steps and moved inside the timeline. */
  function zoom(from, to) {
    const length = Math.min(Math.max(Math.ceil((to - from) / data.step) + 1, 8) * data.step, end - start);
    from = clamp(stepStart((from + to - length + data.step) / 2), start, end - length);
    show({ from, to: from + length });
  }

  /** Zooms by a factor and pans by a fraction of the visible period. */
  function move(factor, shift) {
    const length = view.to - view.from, middle = view.from + length * (0.5 + shift), half = (length * factor - data.step) / 2;
    zoom(middle - half, middle + half);
  }

  /** Creates one row of the chart. `select` returns the series to draw. */
  function chartLine(tag, label, select) {
    const plot = hasTimeline && make("span", { class: "plot" }), count = make("span", { class: "count" });
    return { head: make(tag, { class: "row" }, make("span", { class: "name" }, label), plot, count), plot, count, select };
  }

  const inLane = (series) => view.lane === "" || series.lane === Number(view.lane);
  const seriesOf = (rows) => rows.flatMap((row) => row.series).filter(inLane);
  const unrecognised = data.rows.filter((row) => row.unrecognised);
  const total = chartLine("div", make("strong", {}, "All events"), () => seriesOf(data.rows));

  const rows = data.rows.map((row) => {
    const label = [make("span", { class: row.unrecognised ? "title template" : "title", title: row.title }, row.title),
      make("span", { class: "about" }, make("span", { class: "severity" }, row.severity), " ", row.what?.replaceAll("`", ""))];
    const line = chartLine("summary", label, () => seriesOf([row]));
    const text = [row.title, row.what, ...row.examples.map((example) => example.text)].join("\n").toLowerCase();
    return { ...line, row, text, element: make("details", { class: `finding ${row.severity}` }, line.head, rowDetails(row, format, href)) };
  });
  const matches = ({ row, text }) => view.search.toLowerCase().split(/\s+/).every((word) => text.includes(word))
    && (!view.severity || SEVERITIES.indexOf(row.severity) <= SEVERITIES.indexOf(view.severity));

  const silence = data.story.find((highlight) => highlight.silent_file);
  const files = data.lanes.length < 2 ? [] : data.lanes.map((name, lane) => {
    const label = make("span", { class: "title path", title: name }, make("bdi", { dir: "ltr" }, name));
    const line = chartLine("div", label, () => seriesOf(rows.filter(matches).map(({ row }) => row)).filter((series) => series.lane === lane));
    return { ...line, lane, element: line.head, silence: silence?.silent_file === name && silence.span };
  });

  const groups = [
    ["files", "By file", files, files.length <= 6],
    ["recognised", "Recognised", rows.filter(({ row }) => !row.unrecognised && row.severity !== "info"), true],
    ["unrecognised", "Not recognised", rows.filter(({ row }) => row.unrecognised), true],
    ["harmless", "Usually harmless", rows.filter(({ row }) => !row.unrecognised && row.severity === "info"), false],
  ].filter(([, , lines]) => lines.length > 0).map(([name, title, lines, open]) => {
    const count = make("span", { class: "muted" });
    return { lines, count, element: make("details", { class: `group ${name}`, open }, make("summary", {}, make("h2", {}, title), count), lines.map((line) => line.element)) };
  });

  const ticks = make("span", { class: "ticks", "aria-hidden": "true" }), scale = make("span");
  const status = make("p", { class: "status", role: "status" });

  function update() {
    let bar = data.step;
    while ((view.to - view.from) / bar > MAX_BARS) bar += Math.max(data.step, Math.floor(bar / data.step / 4) * data.step);
    /** Sums the series into the bars of the visible period. */
    const barsOf = (all) => {
      const bars = new Array(Math.ceil((view.to - view.from) / bar)).fill(0);
      for (const { times } of all) for (const [at, count] of times) if (at >= view.from && at < view.to) bars[Math.floor((at - view.from) / bar)] += count;
      return bars;
    };
    // All rows use the same scale as the total.
    const all = barsOf(total.select()), unknown = barsOf(seriesOf(unrecognised)), peak = Math.max(...all, 1);
    const unit = (PLOT.width * bar) / (view.to - view.from), width = (unit * 0.85).toFixed(1);
    const path = (name, bars) => make("svg:path", { class: name, d: bars.map((count, i) =>
      (count ? `M${(i * unit).toFixed(1)} ${PLOT.height}h${width}v-${Math.max((PLOT.height * count) / peak, PLOT.minBar).toFixed(1)}h-${width}z` : "")).join("") });

    for (const line of [total, ...files, ...rows]) {
      const series = line.select(), bars = barsOf(series);
      line.events = isZoomed() ? sum(bars) : sum(series.map(({ count }) => count));
      line.count.textContent = number(line.events);
      if (line.element) line.element.hidden = line.row ? line.events === 0 || !matches(line) : !inLane(line);
      if (!hasTimeline) continue;
      line.plot.replaceChildren(make("svg:svg", { viewBox: `0 0 ${PLOT.width} ${PLOT.height}`, preserveAspectRatio: "none", "aria-hidden": "true" },
        path("all", all), path("unknown", unknown), line !== total && path("own", bars)));
      if (line.silence) {
        const [from, to] = line.silence.map(percent);
        if (to > from) line.plot.append(make("span", { class: "silence", style: `left:${from}%;width:${to - from}%` }, "logged nothing"));
      }
    }
    for (const group of groups) {
      const visible = group.lines.filter((line) => !line.element.hidden);
      group.element.hidden = visible.length === 0;
      group.count.textContent = `${plural(sum(visible.map((line) => line.events)), "event")} in ${plural(visible.length, group.lines === files ? "file" : "row")}`;
      if (view.search && group.lines !== files) group.element.open = true;
    }

    const step = TICKS.find((length) => (view.to - view.from) / length <= 6) ?? TICKS.at(-1);
    ticks.replaceChildren();
    for (let at = Math.ceil(view.from / step) * step; hasTimeline && at <= view.to; at += step) {
      if (percent(at) > 3 && percent(at) < 97) ticks.append(make("span", { style: `left:${percent(at)}%` }, format.tick(at, step)));
    }
    scale.textContent = `In every row, full height is ${plural(peak, "event")} per ${duration(bar)}. Drag to zoom.`;
    const isFiltered = Object.keys(initial).some((key) => view[key] !== initial[key]);
    const shown = sum(rows.filter((line) => !line.element.hidden).map((line) => line.events));
    status.textContent = isFiltered ? `Showing ${plural(shown, "event")}${isZoomed() ? ` from ${format.range([view.from, view.to])}` : ""}.` : "";
    resetButton.hidden = !isFiltered;
  }

  /** Zooms to the period that the pointer is dragged over. */
  function drag(down) {
    const box = down.target.closest(".plot")?.getBoundingClientRect();
    if (!box || down.button !== 0) return;
    const ends = (event) => [down, event].map(({ clientX }) => clamp(clientX - box.left, 0, box.width)).sort((a, b) => a - b);
    const band = chart.appendChild(make("div", { class: "band" })), done = new AbortController();
    const on = (name, listener) => addEventListener(name, listener, { signal: done.signal });
    const finish = () => (done.abort(), band.remove());
    on("pointermove", (event) => {
      const [left, right] = ends(event);
      band.style.cssText = `left:${box.left - chart.getBoundingClientRect().left + left}px;width:${right - left}px`;
    });
    on("pointercancel", finish);
    on("pointerup", (event) => {
      finish();
      const [left, right] = ends(event);
      if (right - left > 4) zoom(...[left, right].map((x) => view.from + ((view.to - view.from) * x) / box.width));
    });
  }

  function reset() {
    controls.reset();
    show(initial);
  }

  function reveal({ element, head }) {
    if (element.hidden) reset();
    element.open = element.parentElement.open = true;
    head.focus();
    element.scrollIntoView();
  }

  function highlight({ topic, label, headline, detail, span, subject }) {
    const line = rows.find(({ row }) => row.title === subject);
    const margin = span && (span[1] - span[0]) / 10;
    return make("section", { class: topic }, make("h2", {}, label), make("div", {},
      make("p", {}, make("strong", {}, prose(headline))),
      make("p", { class: "detail" }, detail, " ", line && button("Details", () => reveal(line)), " ",
        hasTimeline && span && button("Zoom here", () => (zoom(span[0] - margin, span[1] + margin), controls.scrollIntoView()))),
      topic === "writes_in_doubt" && data.writes.length > 0 && writesInDoubt()));
  }

  function writesInDoubt() {
    const list = examples(data.writes, format), rest = [...list.querySelectorAll("details")].slice(VISIBLE_WRITES);
    const label = `Show ${data.writes.length < data.writes_in_doubt ? "the first" : "all"} ${data.writes.length}`;
    if (rest.length > 0) list.append(make("details", { class: "more" }, make("summary", {}, label), rest));
    return list;
  }

  const select = (name, label, options) => options.length > 1 && make("select", { "aria-label": label, onchange: (event) => show({ [name]: event.target.value }) },
    options.map(([value, text]) => make("option", { value }, text)));
  const severities = SEVERITIES.filter((severity) => data.rows.some((row) => row.severity === severity)).slice(0, -1);
  const resetButton = button("Reset", reset);
  const controls = make("form", { class: "controls", onsubmit: (event) => event.preventDefault() },
    make("input", { type: "search", "aria-label": "Search", placeholder: "Search errors and examples", oninput: (event) => show({ search: event.target.value }) }),
    select("lane", "File", [["", "All files"], ...files.map(({ lane }) => [lane, data.lanes[lane]])]),
    select("severity", "Severity", [["", "All severities"], ...severities.map((severity) => [severity, `At least ${severity}`])]),
    hasTimeline && make("span", { class: "zoom" }, [["←", "Earlier", 1, -0.5], ["+", "Zoom in", 0.5, 0], ["−", "Zoom out", 2, 0], ["→", "Later", 1, 0.5]]
      .map(([sign, label, factor, shift]) => button(sign, () => move(factor, shift), { "aria-label": label, title: label }))),
    resetButton, status);
  // A click on a plot may be the end of a drag, so it must not expand the row.
  const chart = make("div", { class: hasTimeline ? "chart" : "chart untimed", onpointerdown: drag, onclick: (event) => event.target.closest(".plot") && event.preventDefault() },
    hasTimeline && make("p", { class: "legend" }, make("span", { class: "key all" }, "all events"), make("span", { class: "key unknown" }, "not recognised"), scale),
    make("div", { class: "row headings" }, make("span", {}, "Error"), hasTimeline && ticks, make("span", { class: "count" }, "Events")),
    total.head, groups.map((group) => group.element));

  const title = data.files > 1 ? `${data.lanes[0]} and ${plural(data.files - 1, "other file")}` : data.lanes[0] === "-" ? "Standard input" : data.lanes[0] ?? "No input";
  element.replaceChildren(make("div", { class: "report" },
    make("header", {}, make("h1", {}, title),
      make("p", { class: "muted" }, `${plural(data.lines, "line")}, ${format.whole ?? "without timestamps"}. ${data.coverage} ${data.notes.join(" ")}`),
      data.failed.map(({ file, error }) => make("p", { class: "error severity" }, `${file}: ${error}`))),
    data.story.length > 0 && make("div", { class: "story" }, data.story.map(highlight)),
    rows.length > 0 && [controls, chart]));
  update();
}
