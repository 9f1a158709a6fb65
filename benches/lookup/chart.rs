//! Draws the time per lookup against the size of the table, as SVG. Lengths are in pixels.

use crate::measure::{FLOOR, Group, MODES, Measurement, Mode};

const WIDTH: f64 = 900.0;
const HEADER_HEIGHT: f64 = 62.0;
const ROW_HEIGHT: f64 = 320.0;
const HEIGHT: f64 = HEADER_HEIGHT + ROW_HEIGHT * MIXES.len() as f64;
const MARGIN: f64 = 18.0;
const LINE_HEIGHT: f64 = 14.0;
// The plot area within each panel.
const LEFT: f64 = 48.0;
const RIGHT: f64 = 342.0;
const TOP: f64 = 60.0;
const BOTTOM: f64 = 274.0;
const MAX_GRID_LINES: f64 = 8.0;

/// The mix and the heading of each row of panels.
const MIXES: [(&str, &str); 2] = [
    ("skewed", "Skewed mix: one code dominates"),
    ("uniform", "Uniform mix: all codes are equally likely"),
];

/// The name, color, width and dash pattern of each line. Later lines are drawn on top.
const LINES: [(&str, &str, f64, &str); 7] = [
    (FLOOR, "#59636e", 1.5, "3 3"),
    ("phf", "#8250df", 1.5, "none"),
    ("HashMap", "#bf3989", 1.5, "none"),
    ("binary search", "#7d6608", 1.5, "none"),
    ("hashbrown", "#1a7f64", 1.5, "none"),
    ("match", "#c9510c", 1.5, "none"),
    ("derrno", "#0550c8", 3.5, "none"),
];

const TITLE: &str = "From an error number to its verdict";
const SUBTITLE: &str =
    "Nanoseconds per lookup, by the number of codes in the table. Lower is better.";

pub(crate) fn svg(results: &[Measurement]) -> String {
    let rows = MIXES.map(|(mix, _)| {
        let numbers = (results.iter()).filter(|result| result.case.group == Group::Number);
        Vec::from_iter(numbers.filter(|result| result.mix == mix))
    });
    let times = rows.iter().flatten().flat_map(|table| {
        let both = move |name| MODES.map(|(mode, _)| table.time(name, mode));
        table.implementations().flat_map(both).flatten()
    });
    let slowest = times.fold(1.0, f64::max);
    // An image cannot see the theme of the page that shows it, so it has its own background.
    let mut svg = format!(
        "<svg xmlns='http://www.w3.org/2000/svg' width='{WIDTH}' height='{HEIGHT}' \
         viewBox='0 0 {WIDTH} {HEIGHT}' role='img' fill='#1f2328' font-size='13' \
         font-family='Helvetica, Arial, sans-serif'>\n<title>{TITLE}. {SUBTITLE}</title>\n\
         <rect width='100%' height='100%' rx='8' fill='#f6f8fa'/>\n"
    );
    svg += &text(MARGIN, 30.0, "font-size='18' font-weight='bold'", TITLE);
    svg += &text(MARGIN, 51.0, "", SUBTITLE);
    for (i, ((_, heading), tables)) in MIXES.into_iter().zip(&rows).enumerate() {
        let (y, row) = (
            HEADER_HEIGHT + ROW_HEIGHT * i as f64,
            row(heading, tables, slowest),
        );
        svg += &format!("<g transform='translate(0 {y})'>\n{row}</g>\n");
    }
    svg + "</svg>\n"
}

/// Draws one mix, with a panel for each mode.
fn row(heading: &str, tables: &[&Measurement], slowest: f64) -> String {
    let mut svg = text(MARGIN, MARGIN, "font-size='15' font-weight='bold'", heading);
    for ((mode, name), x) in MODES.into_iter().zip([0.0, WIDTH / 2.0]) {
        let title = match mode {
            Mode::Throughput => format!("{name}: independent lookups"),
            Mode::Latency => format!("{name}: each lookup depends on the previous one"),
        };
        let title = text(MARGIN, TOP - MARGIN, "", &title);
        let panel = Panel::new(tables, mode, slowest);
        let (axes, lines, labels) = (panel.axes(), panel.lines(), panel.labels());
        svg += &format!("<g transform='translate({x})'>\n{title}{axes}{lines}{labels}</g>\n");
    }
    svg
}

struct Panel<'a> {
    tables: &'a [&'a Measurement],
    mode: Mode,
    /// The nanoseconds between grid lines, and at the top. All panels have the same scale.
    step: f64,
    limit: f64,
}

impl<'a> Panel<'a> {
    fn new(tables: &'a [&'a Measurement], mode: Mode, slowest: f64) -> Self {
        let step = (slowest / MAX_GRID_LINES / 5.0).ceil() * 5.0;
        let limit = (slowest / step).ceil() * step;
        Panel {
            tables,
            mode,
            step,
            limit,
        }
    }

    fn x(&self, table: usize) -> f64 {
        LEFT + (RIGHT - LEFT) * table as f64 / (self.tables.len() - 1) as f64
    }

    fn y(&self, time: f64) -> f64 {
        BOTTOM - (BOTTOM - TOP) * time / self.limit
    }

    fn y_of(&self, line: &str, table: usize) -> f64 {
        let time = self.tables[table].time(line, self.mode);
        self.y(time.expect("every table has every implementation"))
    }

    fn axes(&self) -> String {
        let mut svg = String::new();
        for time in (0..=self.limit as u32).step_by(self.step as usize) {
            let y = self.y(time.into());
            svg += &format!("<path d='M{LEFT} {y:.1}H{RIGHT}' stroke='#d8dee4'/>\n");
            svg += &text(
                LEFT - 10.0,
                y,
                "dy='4' text-anchor='end'",
                &time.to_string(),
            );
        }
        for (i, table) in self.tables.iter().enumerate() {
            let (x, y) = (self.x(i), BOTTOM + MARGIN);
            svg += &text(x, y, "text-anchor='middle'", &table.case.size.to_string());
            let small = "text-anchor='middle' font-size='8.5'";
            svg += &text(x, y + LINE_HEIGHT, small, table.case.table);
        }
        svg
    }

    fn lines(&self) -> String {
        let line = |(name, color, width, dashes)| {
            let point = |i| format!("{:.1},{:.1}", self.x(i), self.y_of(name, i));
            let points = Vec::from_iter((0..self.tables.len()).map(point)).join(" ");
            format!(
                "<polyline points='{points}' fill='none' stroke='{color}' stroke-width='{width}' \
                 stroke-dasharray='{dashes}' stroke-linejoin='round'/>\n"
            )
        };
        LINES.map(line).concat()
    }

    /// Labels the end of each line, and moves a label up if it would overlap the one below it.
    fn labels(&self) -> String {
        let last = self.tables.len() - 1;
        let mut ends = LINES.map(|(name, color, ..)| (self.y_of(name, last), name, color));
        ends.sort_by(|a, b| b.0.total_cmp(&a.0));
        let (mut svg, mut y) = (String::new(), f64::INFINITY);
        for (end, name, color) in ends {
            y = end.min(y - LINE_HEIGHT);
            let weight = if name == "derrno" { "bold" } else { "normal" };
            let style = format!("dx='7' dy='4' fill='{color}' font-weight='{weight}'");
            svg += &text(RIGHT, y, &style, name);
        }
        svg
    }
}

fn text(x: f64, y: f64, attributes: &str, content: &str) -> String {
    format!("<text x='{x:.1}' y='{y:.1}' {attributes}>{content}</text>\n")
}
