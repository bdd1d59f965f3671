//! Renders a dashboard as SVG for the documentation, with the same panels, queries and order as in Grafana.

use std::fmt::Write as _;

use super::graph::{self, Frame};
use super::seen::{BoardData, PanelSeries};
use crate::dashboards::panel::{Panel, PanelKind};

/// The width of the picture, and the gap between panels.
const WIDTH: f64 = 1440.0;
const GAP: f64 = 8.0;
/// The heights of the title, a row heading, a number panel and a graph panel.
const TITLE_HEIGHT: f64 = 44.0;
const ROW_HEIGHT: f64 = 30.0;
const NUMBER_HEIGHT: f64 = 92.0;
const GRAPH_HEIGHT: f64 = 220.0;

pub fn draw(data: &BoardData, time_range: (f64, f64)) -> String {
    let mut body = String::new();
    let mut y = TITLE_HEIGHT;
    let mut panels = data.panels.iter();
    for row in data.board.rows {
        draw_text(&mut body, GAP * 2.0, y + 20.0, 14, "#ccccdc", row.title);
        y += ROW_HEIGHT;
        let width = (WIDTH - GAP) / row.panels.len() as f64;
        let height = if row.panels.iter().all(|panel| panel.kind == PanelKind::Number) {
            NUMBER_HEIGHT
        } else {
            GRAPH_HEIGHT
        };
        for (at, (panel, lines)) in row.panels.iter().zip(panels.by_ref()).enumerate() {
            let frame = Frame {
                x: GAP + width * at as f64,
                y,
                width: width - GAP,
                height,
                time_range,
                time_unit: "s",
            };
            draw_panel(&mut body, panel, lines, frame);
        }
        y += height + GAP;
    }
    let mut out = format!(
        "<svg xmlns=\"http://www.w3.org/2000/svg\" viewBox=\"0 0 {WIDTH} {y}\" font-family=\"Inter, Helvetica, Arial, sans-serif\">\n\
         <rect width=\"100%\" height=\"100%\" fill=\"#111217\"/>\n"
    );
    draw_text(&mut out, GAP * 2.0, 28.0, 18, "#ffffff", &format!("Holdfast / {}", data.board.title));
    out + &body + "</svg>\n"
}

fn draw_panel(out: &mut String, panel: &Panel, lines: &[PanelSeries], frame: Frame) {
    let Frame { x, y, width, height, .. } = frame;
    let _ = writeln!(
        out,
        "<rect x=\"{x:.0}\" y=\"{y:.0}\" width=\"{width:.0}\" height=\"{height:.0}\" rx=\"2\" fill=\"#181b1f\" stroke=\"#2a2d33\"/>"
    );
    draw_text(out, x + 10.0, y + 20.0, 13, "#ccccdc", panel.title);
    if lines.is_empty() {
        return draw_text(out, x + 10.0, y + height / 2.0 + 8.0, 13, "#6e7077", "no data");
    }
    match panel.kind {
        PanelKind::Number => {
            let last = lines.first().and_then(|line| line.points.last()).map_or(0.0, |(_, value)| *value);
            let color = if panel.red_from.is_some_and(|red| last >= red) { "#f2495c" } else { "#73bf69" };
            draw_text(out, x + 10.0, y + height - 22.0, 32, color, &graph::format_value(last, panel.unit));
        }
        PanelKind::Lines => graph::draw_lines(out, lines, panel.unit, frame),
        PanelKind::Stack => graph::draw_stacked(out, lines, panel.unit, frame),
        PanelKind::Timeline => graph::draw_timeline(out, lines, frame),
    }
}

pub fn draw_text(out: &mut String, x: f64, y: f64, size: u8, color: &str, text: &str) {
    let text = text.replace('&', "&amp;").replace('<', "&lt;");
    let _ =
        writeln!(out, "<text x=\"{x:.0}\" y=\"{y:.0}\" font-size=\"{size}\" fill=\"{color}\">{text}</text>");
}
