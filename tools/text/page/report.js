// Renders the data produced by `Log::json`. Log text is untrusted, so it is always inserted as text nodes, never as
// HTML.

const LEVELS = ["fatal", "error", "warning", "none", "info"];
const SECOND = 1000, MINUTE = 60 * SECOND, HOUR = 60 * MINUTE, DAY = 24 * HOUR;
const TICKS = [SECOND, 2 * SECOND, 5 * SECOND, 10 * SECOND, 30 * SECOND, MINUTE, 2 * MINUTE, 5 * MINUTE, 10 * MINUTE, 30 * MINUTE,
  HOUR, 2 * HOUR, 6 * HOUR, 12 * HOUR, DAY, 2 * DAY, 7 * DAY, 14 * DAY, 30 * DAY, 90 * DAY, 365 * DAY, 3650 * DAY];
const MAX_BARS = 120;
// A step is 125 ms times a power of two, so this many steps are a whole number of seconds.
const MIN_STEPS = 8;
const FOCUS_PADDING = 0.05;
const PLOT = { width: 1000, height: 32, minBar: 2 };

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
const total = (series) => sum(series.map(({ count }) => count));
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

/** Renders the details of a code, notice or template. `sample` is the element that holds its examples. */
function rowDetails({ title, answer, span, series }, sample, format, href) {
  const page = answer?.page && href(answer.page), patterns = Object.entries(answer?.patterns ?? {});
  const levels = [...new Set(series.map((one) => one.logged))].map((logged) => `${plural(total(series.filter((one) => one.logged === logged)), "event")} ${logged}`);
  return make("div", { class: "body" },
    make("p", {}, answer ? prose(answer.text) : make("code", {}, title)),
    make("p", {}, `The whole log has ${levels.join(", ")}${span ? ` (${format.range(span)})` : ""}.`),
    patterns.length > 1 && make("p", {}, `This row combines ${patterns.map(([text, count]) => `"${text}" (${number(count)})`).join(", ")}.`),
    answer?.or.length > 0 && make("p", {}, `The lines may also mean ${answer.or.join(", ")}.`),
    answer && [causeTable("Causes that some of the lines prove", answer.causes), causeTable("Possible causes", answer.candidates)],
    sample,
    page && make("p", {}, make("a", { href: page }, `More about ${title}`)));
}

// A period is a half-open range of steps, `{ from, to }`.
const contains = ({ from, to }, step) => step >= from && step < to;
const percent = ({ from, to }, step) => (100 * (step - from)) / (to - from);

/** Returns the width of a bar. Wide bars cover whole seconds, so that a steady rate looks steady if timestamps have no fraction. */
function stepsPerBar({ from, to }) {
  const steps = Math.ceil((to - from) / MAX_BARS);
  return steps < MIN_STEPS ? steps : Math.ceil(steps / MIN_STEPS) * MIN_STEPS;
}

/** Sums the series into the bars of a period. */
function barsOf(series, period) {
  const bar = stepsPerBar(period), bars = new Array(Math.ceil((period.to - period.from) / bar)).fill(0);
  for (const { steps } of series) for (const [step, count] of steps) if (contains(period, step)) bars[Math.floor((step - period.from) / bar)] += count;
  return bars;
}

/** Draws the series as bars that are stacked by level, with the highest level at the bottom. `peak` is the count at full height. */
function plotOf(series, period, peak) {
  const unit = (PLOT.width * stepsPerBar(period)) / (period.to - period.from), width = (unit * 0.85).toFixed(1);
  const bar = (count, i) => (count ? `M${(i * unit).toFixed(1)} ${PLOT.height}h${width}v-${Math.max((PLOT.height * count) / peak, PLOT.minBar).toFixed(1)}h-${width}z` : "");
  const paths = LEVELS.map((level, rank) => series.some((one) => one.level === level)
    && make("svg:path", { class: level, d: barsOf(series.filter((one) => LEVELS.indexOf(one.level) <= rank), period).map(bar).join("") }));
  return make("svg:svg", { viewBox: `0 0 ${PLOT.width} ${PLOT.height}`, preserveAspectRatio: "none", "aria-hidden": "true" }, paths.reverse());
}

/** Fills `element` with the report. `href(page)` returns the URL of a code's page, such as `zookeeper/CONNECTIONLOSS`, if there is one. */
export function render(data, element, { href = (page) => data.site && `${data.site}/${page}` } = {}) {
  const format = timeFormat(data);
  const hasTimeline = data.span != null && data.span[1] > data.span[0];
  const stepAt = (ms) => (ms - data.origin) / data.step, timeAt = (step) => data.origin + step * data.step;
  const whole = { from: 0, to: hasTimeline ? Math.floor(stepAt(data.span[1])) + 1 : 1 };

  /** Widens a period to whole steps, and moves it inside the timeline. */
  function fit(from, to) {
    const length = Math.min(Math.max(Math.ceil(to) - Math.floor(from), MIN_STEPS), whole.to);
    from = clamp(Math.round((from + to - length) / 2), 0, whole.to - length);
    return { from, to: from + length };
  }

  const padding = data.focus && (data.focus[1] - data.focus[0]) * FOCUS_PADDING;
  const initial = { search: "", lane: "", ...(data.focus ? fit(data.focus[0] - padding, data.focus[1] + 1 + padding) : whole) };
  const view = {};

  /** Zooms by a factor and pans by a fraction of the visible period. */
  function move(factor, shift) {
    const length = view.to - view.from, middle = view.from + Math.round(length * shift) + length / 2;
    show(fit(middle - (length * factor) / 2, middle + (length * factor) / 2));
  }

  function ticksOf(period) {
    const [from, to] = [period.from, period.to].map(timeAt), labels = [];
    const interval = TICKS.find((length) => (to - from) / length <= 6) ?? TICKS.at(-1);
    for (let at = Math.ceil(from / interval) * interval; at <= to; at += interval) {
      const left = percent(period, stepAt(at));
      if (left > 7 && left < 93) labels.push(make("span", { style: `left:${left}%` }, format.tick(at, interval)));
    }
    return labels;
  }

  /** Creates a plot of `period`. Dragging across it zooms to the selected part. */
  function zoomable(period) {
    // A click may be the end of a drag, so it must not expand the row.
    const plot = make("span", { class: "plot", onclick: (event) => event.preventDefault() });
    plot.onpointerdown = (down) => {
      if (down.button !== 0) return;
      const box = plot.getBoundingClientRect(), band = plot.appendChild(make("span", { class: "band", hidden: true }));
      const ends = (event) => [down, event].map(({ clientX }) => clamp(clientX - box.left, 0, box.width)).sort((a, b) => a - b);
      plot.setPointerCapture(down.pointerId);
      plot.onpointermove = (event) => {
        const [left, right] = ends(event);
        Object.assign(band, { hidden: false, style: `left:${left}px;width:${right - left}px` });
      };
      plot.onpointerup = plot.onpointercancel = (event) => {
        plot.onpointermove = plot.onpointerup = plot.onpointercancel = null;
        band.remove();
        const [left, right] = ends(event);
        if (event.type === "pointerup" && right - left > 4) show(fit(...[left, right].map((x) => period.from + ((period.to - period.from) * x) / box.width)));
      };
    };
    return plot;
  }

  function chartLine(tag, ...label) {
    const plot = zoomable(view), count = make("span", { class: "count" });
    return { head: make(tag, { class: "row" }, make("span", { class: "name" }, label), hasTimeline && plot, count), plot, count };
  }

  const rows = data.rows.map((row) => {
    const { title, answer, series } = row, sample = make("div", { class: "sample" });
    const about = answer ? `${answer.harmless ? "Usually harmless. " : ""}${answer.what}` : "Not recognized.";
    const line = chartLine("summary", make("span", { class: answer ? "title" : "title template", title }, title),
      make("span", { class: "about" }, prose(about), " ", answer?.write && make("span", { class: "write" }, answer.write)));
    const text = [title, about, ...Object.keys(answer?.patterns ?? {}), ...series.flatMap((one) => one.examples).map((example) => example.text)].join("\n").toLowerCase();
    return { ...line, row, text, sample, element: make("details", { class: "finding" }, line.head, rowDetails(row, sample, format, href)) };
  });
  const files = data.lanes.length < 2 ? [] : data.lanes.map((name) => {
    const line = chartLine("div", make("span", { class: "title path", title: name }, make("bdi", { dir: "ltr" }, name)));
    return { ...line, element: line.head };
  });
  // The first series of a row has its highest level.
  const groups = [...LEVELS, "files"].flatMap((name) => {
    const lines = name === "files" ? files : rows.filter(({ row }) => row.series[0].level === name), count = make("span", { class: "muted" });
    if (lines.length === 0) return [];
    const heading = make("summary", {}, make("h2", {}, name === "files" ? "By file" : `Logged ${lines[0].row.series[0].logged}`), count);
    return { name, lines, count, element: make("details", { class: `group ${name}` }, heading, lines.map((line) => line.element)) };
  });

  const overview = zoomable(whole), ticks = make("span", { class: "ticks", "aria-hidden": "true" });
  const status = make("p", { class: "status", role: "status" }), scale = make("span");

  /** Changes the view and redraws everything that depends on it. */
  function show(changes) {
    Object.assign(view, changes);
    const isZoomed = view.to - view.from < whole.to, words = view.search.toLowerCase().split(/\s+/);
    for (const line of rows) {
      line.series = words.every((word) => line.text.includes(word)) ? line.row.series.filter(({ lane }) => view.lane === "" || lane === Number(view.lane)) : [];
    }
    const all = rows.flatMap((line) => line.series);
    files.forEach((line, lane) => (line.series = all.filter((one) => one.lane === lane)));
    const visible = (series) => (isZoomed ? sum(barsOf(series, view)) : total(series));
    const peakOf = (lines) => Math.max(1, ...lines.map((line) => Math.max(...barsOf(line.series, view))));
    // Routine messages and whole files have their own scales, so that they do not flatten the errors.
    const isApart = ({ name }) => name === "info" || name === "files";
    const commonPeak = peakOf(groups.filter((group) => !isApart(group)).flatMap((group) => group.lines));

    for (const group of groups) {
      const peak = isApart(group) ? peakOf(group.lines) : commonPeak;
      for (const { element, series, count, plot } of group.lines) {
        // Zooming never hides a row, because the worst error may be outside the period.
        element.hidden = series.length === 0;
        element.classList.toggle("outside", visible(series) === 0);
        count.replaceChildren(make("b", {}, number(visible(series))), visible(series) < total(series) ? make("small", {}, ` of ${number(total(series))}`) : "");
        plot.replaceChildren(plotOf(series, view, peak));
      }
      const shown = group.lines.filter((line) => !line.element.hidden).length;
      group.element.hidden = shown === 0;
      group.count.textContent = plural(shown, "row") + (hasTimeline ? `, scale 0 to ${number(peak)}` : "");
      if ("search" in changes) group.element.open = view.search !== "" || group.name !== "info";
    }
    for (const { series, sample } of rows) {
      let kept = series.flatMap((one) => one.examples).filter(({ time }) => !isZoomed || (time != null && contains(view, stepAt(time))));
      const found = kept.filter(({ text }) => words.every((word) => text.toLowerCase().includes(word)));
      if (found.length > 0) kept = found;
      const shown = kept.filter((_, i) => (i * data.examples) % kept.length < data.examples).sort((a, b) => a.time - b.time);
      sample.replaceChildren(...(shown.length > 0 ? [make("p", { class: "caption" }, `Examples${isZoomed ? " from this period" : ""} (${shown.length} of ${number(visible(series))})`), examples(shown, format)]
        : isZoomed ? [make("p", {}, "The report has no example from this period. ", button("Show the whole log", () => show(whole)))] : []));
    }

    overview.replaceChildren(plotOf(all, whole, Math.max(1, ...barsOf(all, whole))),
      make("span", { class: "band", hidden: !isZoomed, style: `left:${percent(whole, view.from)}%;width:${percent(whole, view.to - view.from)}%` }));
    ticks.replaceChildren(...ticksOf(view));
    scale.textContent = hasTimeline ? `One bar covers ${duration(stepsPerBar(view) * data.step)}` : "Message";
    status.textContent = `${isZoomed ? format.range([view.from, view.to].map(timeAt)) : "Whole log"}: ${visible(all) < total(all) ? `${number(visible(all))} of ` : ""}${plural(total(all), "event")}`;
    resetButton.hidden = Object.keys(initial).every((key) => view[key] === initial[key]);
  }

  const resetButton = button("Reset", () => show(initial), { type: "reset" });
  const controls = make("form", { class: "controls", onsubmit: (event) => event.preventDefault() },
    make("input", { type: "search", "aria-label": "Search", placeholder: "Search errors and examples", oninput: (event) => show({ search: event.target.value }) }),
    files.length > 0 && make("select", { "aria-label": "File", onchange: (event) => show({ lane: event.target.value }) },
      make("option", { value: "" }, "All files"), data.lanes.map((name, value) => make("option", { value }, name))),
    hasTimeline && [make("span", { class: "zoom" }, [["←", "Earlier", 1, -0.5], ["+", "Zoom in", 0.5, 0], ["−", "Zoom out", 2, 0], ["→", "Later", 1, 0.5]]
      .map(([sign, label, factor, shift]) => button(sign, () => move(factor, shift), { "aria-label": label, title: label }))), button("Whole log", () => show(whole))],
    resetButton);

  const title = data.files > 1 ? `${data.lanes[0]} and ${plural(data.files - 1, "other file")}` : data.lanes[0] === "-" ? "Standard input" : data.lanes[0] ?? "No input";
  element.replaceChildren(make("div", { class: "report" },
    make("header", {}, make("h1", {}, title),
      make("p", { class: "muted" }, `${plural(data.lines, "line")}, ${format.whole ?? "without timestamps"}. ${data.notes.join(" ")}`),
      data.failed.map(({ file, error }) => make("p", { class: "failed" }, `${file}: ${error}`))),
    rows.length > 0 && [
      hasTimeline && make("div", { class: "overview" }, make("h2", {}, "Whole log"), make("span", { class: "muted" }, "Drag to choose a period."),
        overview, make("span", { class: "ticks", "aria-hidden": "true" }, ticksOf(whole))),
      controls, status,
      make("div", { class: hasTimeline ? "chart" : "chart untimed" },
        make("div", { class: "row headings" }, scale, hasTimeline && ticks, make("span", { class: "count" }, "Events")),
        groups.map((group) => group.element))]));
  show(initial);
}
