//! The chart of a sweep. Its lines differ in colour, and also in their labels, markers and dashes.

mod scale;

use lockscope_narrate::sweep::{axis_value, quantity};
use lockscope_sweep::{Figure, ONE, Results, Summary, Unit};
use scale::Scale;

use super::hue::HUES;
use super::paint::primitives::{
    Dash, Element, Fill, Ink, Pen, Primitive, filled, level, pen, upright,
};
use super::paint::svg::still_svg;
use super::palette::Role;
use super::picture::{Anchor, Area, Point, Words};

const TEXT: i32 = 12;
const ROW: i32 = 14;
/// The average width of a letter.
const LETTER: i32 = 7;
/// The room that the value at the pin needs.
const VALUE_WIDTH: i32 = 60;
/// A line with more points than this gets no markers.
const MOST_MARKERS: usize = 16;
/// Each line's dashes, and the path of its marker from the point on.
const STYLES: [(Dash, &str); 5] = [
    (Dash::Solid, "m-3 0a3 3 0 1 0 6 0a3 3 0 1 0-6 0"),
    (Dash::Dashed, "m-3-3h6v6h-6z"),
    (Dash::Dotted, "m0-4l4 7h-8z"),
    (Dash::Solid, "m0-5l4 5l-4 5l-4-5z"),
    (Dash::Dashed, "m0 4l4-7h-8z"),
];

/// One figure's chart, with a pin at the value with this index.
pub fn chart(
    results: &Results,
    figure: &Figure,
    pin: Option<usize>,
    width: i32,
    height: i32,
) -> Element {
    let lines = results.lines_of(figure);
    let longest =
        lines.iter().map(|line| results.plan.lines[*line].title.chars().count() as i32).max();
    let labels = longest
        .filter(|_| lines.len() > 1)
        .map_or(0, |letters| (letters * LETTER + 8).min(width / 3));
    let plot =
        Area { left: 52, top: 2 * ROW + 2, right: width - 16 - labels, bottom: height - ROW - 12 };
    let values = &results.axis.values;
    let y = vertical(results, figure, plot);
    let x = Scale::linear(values[0], values[values.len() - 1]);
    let chart = Chart { results, figure, lines, plot, x, y };
    let title =
        format!("{}{}", figure.title, if chart.y.is_logarithmic { " (log scale)" } else { "" });
    let mut marks =
        vec![strong(text(Point { x: 0, y: ROW }, title.clone(), Anchor::Start, Role::Ink))];
    marks.extend(chart.axes());
    let mut elements = Vec::from_iter(marks.iter().map(Primitive::element));
    elements.extend((0..chart.lines.len()).map(|index| chart.in_colour(index, &chart.line(index))));
    elements.extend(chart.labels());
    let on_top = pin.into_iter().flat_map(|pin| chart.pin(pin)).chain(chart.limit());
    elements.extend(on_top.map(|mark| mark.element()));
    let svg = Element::new("svg").with("class", "chart").with("role", "img");
    let svg = svg.with("aria-label", format!("Chart: {title}, by {}", results.label));
    let svg = svg
        .with("viewBox", format!("0 0 {width} {height}"))
        .with("width", width)
        .with("height", height);
    svg.holding(elements)
}

/// All charts of a sweep as an SVG file, one below the other.
pub fn charts_svg(results: &Results) -> String {
    let (width, height, margin, figures) = (640, 240, 12, results.figures());
    let (right, bottom) = (width + 2 * margin, figures.len() as i32 * height + 2 * margin);
    let ground = filled(&Area { left: 0, top: 0, right, bottom }, None, Fill::Ground, 0);
    let charts = figures.into_iter().zip(0..).map(|(figure, row)| {
        chart(results, figure, None, width, height)
            .with("x", margin)
            .with("y", margin + row * height)
    });
    let svg = Element::new("svg").with("width", right).with("height", bottom);
    still_svg(&svg.holding([ground.element()]).holding(charts))
}

/// The vertical scale. It is logarithmic if an even one would press a limit or a line to the foot.
fn vertical(results: &Results, figure: &Figure, plot: Area) -> Scale {
    let peak = |line: usize| {
        let summaries =
            (0..results.axis.values.len()).filter_map(|v| results.summary(v, line, figure));
        summaries.map(|summary| band(figure, summary)[1].max(summary.mean)).max()
    };
    let mut peaks: Vec<u64> = results.lines_of(figure).into_iter().filter_map(peak).collect();
    peaks.extend(results.limits.get(figure.key));
    peaks.extend((figure.unit == Unit::Share).then_some(ONE));
    let most = peaks.iter().copied().max().filter(|most| *most > 0).unwrap_or(ONE);
    // A hundred runs cannot show that a share is below one per cent.
    let finest =
        if figure.unit == Unit::Share { ONE / u64::from(results.plan.runs.max(1)) } else { 0 };
    match peaks.into_iter().filter(|peak| *peak > 0).min() {
        Some(least) if least < most / 20 => Scale::logarithmic(finest.max(least / 10), most),
        _ => Scale::up_to(most, ((plot.bottom - plot.top) / 28).clamp(2, 6) as u64),
    }
}

/// The spread: two standard errors around a share, and else the 5th to the 95th percentile.
fn band(figure: &Figure, Summary { mean, error, quantiles, .. }: Summary) -> [u64; 2] {
    match figure.unit {
        Unit::Share => [mean.saturating_sub(2 * error), (mean + 2 * error).min(ONE)],
        _ => [quantiles[1], quantiles[3]],
    }
}

struct Chart<'r> {
    results: &'r Results,
    figure: &'r Figure,
    lines: Vec<usize>,
    plot: Area,
    x: Scale,
    y: Scale,
}

impl Chart<'_> {
    fn x(&self, value: u64) -> i32 {
        self.x.place(value, self.plot.left, self.plot.right)
    }

    fn y(&self, value: u64) -> i32 {
        self.y.place(value, self.plot.bottom, self.plot.top)
    }

    fn across(&self, y: i32, pen: Pen) -> Primitive {
        level(self.plot.left, self.plot.right, y, pen)
    }

    fn axes(&self) -> Vec<Primitive> {
        let Area { left, top, right, bottom } = self.plot;
        let mut marks = Vec::new();
        for tick in self.y.ticks(((bottom - top) / 28).clamp(2, 6) as u64) {
            let y = self.y(tick);
            // The foot of a logarithmic scale also holds all smaller values.
            let or_less = if self.y.is_logarithmic && y == bottom { "≤" } else { "" };
            marks.push(self.across(y, Pen { ink: Ink::Hairline, tenths: 10, dash: Dash::Solid }));
            let words = format!("{or_less}{}", quantity(self.figure.unit, tick));
            marks.push(text(Point { x: left - 6, y: y + 4 }, words, Anchor::End, Role::Muted));
        }
        let (label, y) = (&self.results.label, bottom + ROW + 3);
        let shown = if label.chars().count() <= 7 { label.as_str() } else { "" };
        marks.push(text(Point { x: 0, y }, shown.into(), Anchor::Start, Role::Muted));
        let ticks = self.x.ticks(((right - left) / 44) as u64).into_iter();
        for tick in ticks.filter(|tick| shown.is_empty() || self.x(*tick) > left + 8) {
            let words = axis_value(self.results, tick);
            marks.push(text(Point { x: self.x(tick), y }, words, Anchor::Middle, Role::Muted));
        }
        marks
    }

    /// The measured points of the chart's line with this index, each with its horizontal place.
    fn points(&self, index: usize) -> Vec<(i32, Summary)> {
        let summary = |value| self.results.summary(value, self.lines[index], self.figure);
        let values = self.results.axis.values.iter().enumerate();
        values.filter_map(|(value, number)| Some((self.x(*number), summary(value)?))).collect()
    }

    /// The colour role of the lines: a hue for each if there are several, and plain ink for a
    /// single one.
    fn role(&self) -> Role {
        if self.lines.len() > 1 { Role::Hold } else { Role::Ink }
    }

    /// Groups marks under the hue class of the line with this index.
    fn in_colour(&self, index: usize, marks: &[Primitive]) -> Element {
        let group = Element::new("g").with("class", HUES[index % HUES.len()]);
        group.holding(marks.iter().map(Primitive::element))
    }

    fn line(&self, index: usize) -> Vec<Primitive> {
        let (points, (dash, marker)) = (self.points(index), STYLES[index % STYLES.len()]);
        if points.is_empty() {
            return Vec::new();
        }
        let corner = |x: i32, value: u64| format!("{x} {}", self.y(value));
        let means: Vec<_> = points.iter().map(|(x, summary)| corner(*x, summary.mean)).collect();
        let edge =
            |side: usize| points.iter().map(move |(x, s)| corner(*x, band(self.figure, *s)[side]));
        let outline: Vec<_> = edge(0).chain(edge(1).rev()).collect();
        let markers = means
            .iter()
            .filter(|_| self.results.axis.values.len() <= MOST_MARKERS || means.len() == 1);
        let path = |data, pen, fill| Primitive::Path { data, pen, fill };
        vec![
            path(format!("M{}z", outline.join(" ")), None, Fill::Tint(self.role())),
            path(format!("M{}", means.join(" ")), Some(pen(self.role(), 18, dash)), Fill::None),
            path(
                markers.map(|at| format!("M{at}{marker}")).collect(),
                None,
                Fill::Solid(self.role()),
            ),
        ]
    }

    /// Each line's title beside its end, moved apart where ends are close.
    fn labels(&self) -> Vec<Element> {
        let end = |index: usize| Some((self.y(self.points(index).last()?.1.mean), index));
        let mut ends: Vec<_> =
            (0..self.lines.len()).filter(|_| self.lines.len() > 1).filter_map(end).collect();
        lockscope_core::sim::sort(&mut ends);
        let (mut marks, mut free) = (Vec::new(), self.plot.top - ROW / 2);
        for (place, (y, index)) in ends.iter().enumerate() {
            let y = free.max(*y.min(&(self.plot.bottom - (ends.len() - 1 - place) as i32 * ROW)));
            let (x, title) =
                (self.plot.right + 13, &self.results.plan.lines[self.lines[*index]].title);
            let data = format!("M{x} {y}{}", STYLES[index % STYLES.len()].1);
            let marker = Primitive::Path { data, pen: None, fill: Fill::Solid(self.role()) };
            let title =
                text(Point { x: x + 8, y: y + 4 }, title.clone(), Anchor::Start, self.role());
            marks.push(self.in_colour(*index, &[marker, title]));
            free = y + ROW;
        }
        marks
    }

    fn rises(&self) -> bool {
        let points = self.points(0);
        points.first().zip(points.last()).is_some_and(|(a, b)| a.1.mean <= b.1.mean)
    }

    fn limit(&self) -> Vec<Primitive> {
        let Some(&limit) = self.results.limits.get(self.figure.key) else { return Vec::new() };
        let words = format!("limit {}", quantity(self.figure.unit, limit));
        let y = self.y(limit);
        // The label stands at the right end, on the side of the limit that the line has left.
        let at = Point { x: self.plot.right, y: if self.rises() { y + ROW } else { y - 5 } };
        let label = text(at, words, Anchor::End, Role::Danger);
        vec![self.across(y, pen(Role::Danger, 12, Dash::Dashed)), label]
    }

    /// Moves a label's baseline to its value's side of the limit, if the limit's line would cross it.
    fn clear_of_limit(&self, baseline: i32, value: u64) -> i32 {
        let Some(&limit) = self.results.limits.get(self.figure.key) else { return baseline };
        match self.y(limit) {
            y if !(baseline - TEXT..baseline + 4).contains(&y) => baseline,
            y if value > limit => y - 4,
            y => y + TEXT + 1,
        }
    }

    fn pin(&self, pin: usize) -> Vec<Primitive> {
        let Area { left, top, right, bottom } = self.plot;
        let (x, stroke) = (self.x(self.results.axis.values[pin]), pen(Role::Hold, 20, Dash::Solid));
        let mut marks = vec![upright(x, top - 4, bottom + 4, stroke)];
        if let [line] = self.lines[..]
            && let Some(Summary { mean, .. }) = self.results.summary(pin, line, self.figure)
        {
            let at = Point { x, y: self.y(mean) };
            marks.push(Primitive::Circle { at, tenths: 45, pen: Some(stroke), fill: Fill::Ground });
            // The label stands on the side where the line is lower, if there is room.
            let is_left =
                if self.rises() { x - left > VALUE_WIDTH } else { right - x < VALUE_WIDTH };
            let (beside, anchor) = if is_left { (-9, Anchor::End) } else { (9, Anchor::Start) };
            let above = if is_left == self.rises() { 8 } else { 14 };
            let y = self.clear_of_limit((at.y - above).max(top + 4), mean);
            let at = Point { x: x + beside, y };
            marks.push(strong(text(at, quantity(self.figure.unit, mean), anchor, Role::Hold)));
        }
        marks
    }
}

fn text(at: Point, text: String, anchor: Anchor, role: Role) -> Primitive {
    let words = Words { size: TEXT, halo: true, ..Words::new(text, at, anchor) };
    Primitive::Text { words, ink: Ink::Role(role) }
}

fn strong(mut mark: Primitive) -> Primitive {
    if let Primitive::Text { words, .. } = &mut mark {
        (words.size, words.strong) = (TEXT + 1, true);
    }
    mark
}
