//! Draws line graphs, stacked areas and state timelines as SVG, within a panel's frame.

use std::fmt::Write as _;

use super::picture::draw_text;
use super::seen::PanelSeries;

/// The colors of the series. With more series than colors, the colors repeat.
const COLORS: [&str; 8] =
    ["#73bf69", "#f2cc0c", "#5794f2", "#ff780a", "#f2495c", "#b877d9", "#8ab8ff", "#c0d8ff"];
const DIM_COLOR: &str = "#8e8e99";

/// A panel's position and size, and the time range of its data.
#[derive(Debug, Clone, Copy)]
pub struct Frame {
    pub x: f64,
    pub y: f64,
    pub width: f64,
    pub height: f64,
    pub time_range: (f64, f64),
    pub time_unit: &'static str,
}

impl Frame {
    fn plot_area(self) -> Self {
        let left = 66.0;
        let top = 34.0;
        let bottom = 40.0;
        Self {
            x: self.x + left,
            y: self.y + top,
            width: self.width - left - 12.0,
            height: self.height - top - bottom,
            ..self
        }
    }

    fn to_pixels(self, (time, value): (f64, f64), top: f64) -> (f64, f64) {
        let (from, to) = self.time_range;
        let across = (time - from) / (to - from).max(1.0);
        (self.x + across * self.width, self.y + self.height * (1.0 - value.max(0.0) / top))
    }
}

pub fn format_value(number: f64, unit: &str) -> String {
    let scaled = |steps: &[(f64, &str)]| {
        let (by, name) =
            steps.iter().find(|(by, _)| number.abs() >= *by).or(steps.last()).copied().unwrap_or((1.0, ""));
        format!("{}{name}", format_number(number / by))
    };
    match unit {
        _ if number == 0.0 => "0".to_owned(),
        "s" => scaled(&[(86_400.0, " d"), (60.0, " min"), (1.0, " s"), (1e-3, " ms"), (1e-6, " µs")]),
        "bytes" => scaled(&[
            (1024.0_f64.powi(3), " GiB"),
            (1024.0_f64.powi(2), " MiB"),
            (1024.0, " KiB"),
            (1.0, " B"),
        ]),
        "percentunit" => format!("{} %", format_number(number * 100.0)),
        "reqps" | "wps" | "ops" => format!("{}/s", format_number(number)),
        "cpm" => format!("{}/min", format_number(number)),
        _ if number.abs() >= 1e4 => format!("{}k", format_number(number / 1e3)),
        _ => format_number(number),
    }
}

fn format_number(number: f64) -> String {
    let digits = if number.abs() >= 100.0 || number.fract().abs() < 1e-9 {
        0
    } else if number.abs() >= 1.0 {
        1
    } else {
        2
    };
    format!("{number:.digits$}")
}

pub fn draw_lines(out: &mut String, lines: &[PanelSeries], unit: &str, frame: Frame) {
    let inner = frame.plot_area();
    let top = draw_grid(out, highest(lines), unit, inner);
    for (line, color) in lines.iter().zip(COLORS.iter().cycle()) {
        let points = path(line.points.iter().map(|point| inner.to_pixels(*point, top)));
        let _ = writeln!(out, "<path d=\"{points}\" fill=\"none\" stroke=\"{color}\" stroke-width=\"1.3\"/>");
    }
    draw_legend(out, lines, frame);
}

pub fn draw_stacked(out: &mut String, lines: &[PanelSeries], unit: &str, frame: Frame) {
    let inner = frame.plot_area();
    let mut times: Vec<f64> =
        lines.iter().flat_map(|line| line.points.iter().map(|(time, _)| *time)).collect();
    times.sort_by(f64::total_cmp);
    times.dedup();
    let mut below = vec![0.0; times.len()];
    let mut layers = Vec::new();
    for line in lines {
        let value =
            |time: &f64| line.points.iter().find(|(at, _)| at == time).map_or(0.0, |(_, value)| *value);
        let above: Vec<f64> = times.iter().zip(&below).map(|(time, below)| below + value(time)).collect();
        layers.push((std::mem::replace(&mut below, above.clone()), above));
    }
    let top = draw_grid(out, below.iter().copied().fold(0.0, f64::max), unit, inner);
    for ((below, above), color) in layers.iter().zip(COLORS.iter().cycle()) {
        let at = |(time, value): (&f64, &f64)| inner.to_pixels((*time, *value), top);
        let edge = path(times.iter().zip(above).map(at));
        let area = path(times.iter().zip(above).map(at).chain(times.iter().zip(below).rev().map(at)));
        let _ = writeln!(out, "<path d=\"{area}Z\" fill=\"{color}\" fill-opacity=\"0.35\"/>");
        let _ = writeln!(out, "<path d=\"{edge}\" fill=\"none\" stroke=\"{color}\"/>");
    }
    draw_legend(out, lines, frame);
}

/// Draws bars for the periods in which each series was 1.
pub fn draw_timeline(out: &mut String, lines: &[PanelSeries], frame: Frame) {
    let inner = Frame { x: frame.x + 130.0, width: frame.width - 142.0, ..frame.plot_area() };
    let height = inner.height / lines.len().max(1) as f64;
    for (at, line) in lines.iter().enumerate() {
        let y = inner.y + height * at as f64;
        draw_text(out, frame.x + 10.0, y + height / 2.0 + 4.0, 11, DIM_COLOR, &line.legend);
        for (from, to) in active_periods(line, inner.time_range.1) {
            let from = inner.to_pixels((from, 0.0), 1.0).0;
            let to = inner.to_pixels((to, 0.0), 1.0).0;
            let width = to - from;
            let height = height * 0.8;
            let _ = writeln!(
                out,
                "<rect x=\"{from:.1}\" y=\"{y:.1}\" width=\"{width:.1}\" height=\"{height:.1}\" fill=\"#73bf69\" fill-opacity=\"0.75\"/>"
            );
        }
    }
    draw_time_axis(out, inner);
}

/// The periods in which a series was 1. Each sample is assumed to last as long as the smallest gap between
/// two samples.
fn active_periods(line: &PanelSeries, end: f64) -> Vec<(f64, f64)> {
    let interval = line.points.windows(2).map(|pair| pair[1].0 - pair[0].0).fold(f64::MAX, f64::min);
    let mut spans: Vec<(f64, f64)> = Vec::new();
    for (time, _) in line.points.iter().filter(|(_, value)| *value >= 1.0) {
        let until = (time + interval).min(end);
        match spans.last_mut().filter(|(_, to)| *to >= *time) {
            Some((_, to)) => *to = until,
            None => spans.push((*time, until)),
        }
    }
    spans
}

fn highest(lines: &[PanelSeries]) -> f64 {
    lines.iter().flat_map(|line| &line.points).map(|(_, value)| *value).fold(0.0, f64::max)
}

fn path(points: impl Iterator<Item = (f64, f64)>) -> String {
    let mut path = String::new();
    for (x, y) in points {
        let _ = write!(path, "{}{x:.1} {y:.1}", if path.is_empty() { 'M' } else { 'L' });
    }
    path
}

/// Draws the grid lines with their labels, and returns the value of the top line.
fn draw_grid(out: &mut String, highest: f64, unit: &str, inner: Frame) -> f64 {
    let power = 10.0_f64.powf(highest.max(1e-9).log10().floor());
    let steps = [0.5, 0.75, 1.0, 1.5, 2.0, 2.5, 5.0].map(|step| step * power / 2.0);
    let step = steps.into_iter().find(|step| step * 4.0 >= highest).unwrap_or(power * 2.5);
    let step = if highest <= 0.0 { 0.25 } else { step };
    for line in 0..=4 {
        let value = step * f64::from(line);
        let (x, y) = inner.to_pixels((inner.time_range.0, value), step * 4.0);
        let right = x + inner.width;
        let _ = writeln!(out, "<path d=\"M{x:.0} {y:.1}L{right:.0} {y:.1}\" stroke=\"#2a2d33\"/>");
        draw_text(out, inner.x - 58.0, y + 4.0, 11, DIM_COLOR, &self::format_value(value, unit));
    }
    draw_time_axis(out, inner);
    step * 4.0
}

fn draw_time_axis(out: &mut String, inner: Frame) {
    let length = inner.time_range.1 - inner.time_range.0;
    for part in 0..4 {
        let time = length * f64::from(part) / 4.0;
        let x = inner.x + inner.width * f64::from(part) / 4.0;
        draw_text(
            out,
            x,
            inner.y + inner.height + 14.0,
            10,
            DIM_COLOR,
            &format!("{time:.0} {}", inner.time_unit),
        );
    }
}

fn draw_legend(out: &mut String, lines: &[PanelSeries], frame: Frame) {
    let mut x = frame.x + 12.0;
    let y = frame.y + frame.height - 9.0;
    for (line, color) in lines.iter().zip(COLORS.iter().cycle()) {
        let width = line.legend.len() as f64 * 6.2 + 26.0;
        if x + width > frame.x + frame.width {
            return draw_text(out, x, y, 11, DIM_COLOR, "…");
        }
        let _ = writeln!(
            out,
            "<rect x=\"{x:.0}\" y=\"{:.0}\" width=\"10\" height=\"3\" fill=\"{color}\"/>",
            y - 5.0
        );
        draw_text(out, x + 14.0, y, 11, "#ccccdc", &line.legend);
        x += width;
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn consecutive_points_form_one_bar() {
        let points = [(1.0, 1.0), (2.0, 1.0), (3.0, 0.0), (4.0, 1.0), (9.0, 1.0)].to_vec();
        let line = PanelSeries { legend: String::new(), points };
        assert_eq!(active_periods(&line, 9.5), [(1.0, 3.0), (4.0, 5.0), (9.0, 9.5)]);
    }

    #[test]
    fn values_are_formatted_with_their_units() {
        let all = [
            (0.0123, "s"),
            (90.0, "s"),
            (3_000_000.0, "bytes"),
            (0.5, "percentunit"),
            (12_345.0, "none"),
            (3.0, "none"),
        ];
        let all = all.map(|(number, unit)| format_value(number, unit));
        assert_eq!(all, ["12.3 ms", "1.5 min", "2.9 MiB", "50 %", "12.3k", "3"]);
    }
}
