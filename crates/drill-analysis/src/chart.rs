//! An SVG chart of a run: one dot per message, showing its pause over time, and a band for each fault.

use std::collections::BTreeSet;
use std::fmt::Write as _;

use super::window::{MessageTiming, Span, UnixMicros};

const PLOT_WIDTH: f64 = 1_400.0;
const PLOT_HEIGHT: f64 = 420.0;
const LABEL_MARGIN: f64 = 60.0;
/// Range of the logarithmic pause axis.
const AXIS_MIN_MS: f64 = 1.0;
const AXIS_MAX_MS: f64 = 100_000.0;

/// A labelled band in the chart.
pub struct FaultBand {
    /// From the start of the fault until recovery.
    pub span: Span,
    pub label: String,
}

struct TimeAxis {
    from: UnixMicros,
    to: UnixMicros,
}

impl TimeAxis {
    fn x(&self, at: UnixMicros) -> f64 {
        let duration = self.to.saturating_sub(self.from).max(1) as f64;
        LABEL_MARGIN + at.saturating_sub(self.from) as f64 / duration * PLOT_WIDTH
    }
}

fn y(pause: f64) -> f64 {
    let fraction =
        (pause.clamp(AXIS_MIN_MS, AXIS_MAX_MS) / AXIS_MIN_MS).ln() / (AXIS_MAX_MS / AXIS_MIN_MS).ln();
    LABEL_MARGIN + PLOT_HEIGHT * (1.0 - fraction)
}

/// Renders the messages and marks as an SVG document.
#[must_use]
pub fn render(title: &str, messages: &[MessageTiming], bands: &[FaultBand]) -> String {
    let from = messages.iter().map(|message| message.scheduled_at).min().unwrap_or(0);
    let to = messages.iter().map(|message| message.scheduled_at).max().unwrap_or(from);
    let scale = TimeAxis { from, to };
    let mut svg = String::new();
    // Writing to a `String` cannot fail.
    let _ = write!(
        svg,
        "<svg xmlns=\"http://www.w3.org/2000/svg\" viewBox=\"0 0 {} {}\" font-family=\"sans-serif\" font-size=\"12\">\n\
         <rect width=\"100%\" height=\"100%\" fill=\"white\"/>\n<text x=\"{LABEL_MARGIN}\" y=\"24\" font-size=\"16\">{}</text>\n",
        PLOT_WIDTH + 2.0 * LABEL_MARGIN,
        PLOT_HEIGHT + 2.0 * LABEL_MARGIN,
        escape(title),
    );
    write_axes(&mut svg, &scale);
    for mark in bands {
        write_band(&mut svg, &scale, mark);
    }
    write_dots(&mut svg, &scale, messages);
    svg.push_str("</svg>\n");
    svg
}

fn write_axes(svg: &mut String, scale: &TimeAxis) {
    for (pause, label) in
        [(1.0, "1 ms"), (10.0, "10 ms"), (100.0, "100 ms"), (1e3, "1 s"), (1e4, "10 s"), (1e5, "100 s")]
    {
        let y = y(pause);
        let end = LABEL_MARGIN + PLOT_WIDTH;
        let _ = writeln!(
            svg,
            "<line x1=\"{LABEL_MARGIN}\" x2=\"{end}\" y1=\"{y:.1}\" y2=\"{y:.1}\" stroke=\"#ddd\"/>\
             <text x=\"{}\" y=\"{:.1}\" text-anchor=\"end\">{label}</text>",
            LABEL_MARGIN - 6.0,
            y + 4.0
        );
    }
    let seconds = scale.to.saturating_sub(scale.from) / 1_000_000;
    let step = (seconds / 10).max(1);
    for second in (0..=seconds).step_by(usize::try_from(step).unwrap_or(1)) {
        let x = scale.x(scale.from + second * 1_000_000);
        let _ = writeln!(
            svg,
            "<text x=\"{x:.1}\" y=\"{}\" text-anchor=\"middle\">{second} s</text>",
            LABEL_MARGIN + PLOT_HEIGHT + 18.0
        );
    }
}

fn write_band(svg: &mut String, scale: &TimeAxis, FaultBand { span, label }: &FaultBand) {
    let x = scale.x(span.from);
    let end = scale.x(span.to);
    let _ = writeln!(
        svg,
        "<rect x=\"{x:.1}\" y=\"{LABEL_MARGIN}\" width=\"{:.1}\" height=\"{PLOT_HEIGHT}\" fill=\"#fdecea\"/>\
         <line x1=\"{x:.1}\" x2=\"{x:.1}\" y1=\"{LABEL_MARGIN}\" y2=\"{}\" stroke=\"#c0392b\"/>\
         <text transform=\"translate({:.1} {}) rotate(90)\" fill=\"#c0392b\" font-size=\"10\">{label}</text>",
        (end - x).max(1.0),
        LABEL_MARGIN + PLOT_HEIGHT,
        x + 3.0,
        LABEL_MARGIN + 4.0
    );
}

/// Dots at the same position are drawn once.
fn write_dots(svg: &mut String, scale: &TimeAxis, messages: &[MessageTiming]) {
    let position = |message: &MessageTiming| {
        let x = scale.x(message.scheduled_at);
        let y = y(message.pause_ms());
        ((x * 2.0).round() as i64, (y * 2.0).round() as i64, message.acknowledged_at.is_none())
    };
    let positions: BTreeSet<_> = messages.iter().map(position).collect();
    for (x, y, is_lost) in positions {
        let color = if is_lost { "#c0392b" } else { "#1f5fa8" };
        let x = x as f64 / 2.0;
        let y = y as f64 / 2.0;
        let _ = writeln!(svg, "<circle cx=\"{x}\" cy=\"{y}\" r=\"1.2\" fill=\"{color}\"/>");
    }
}

/// Escapes text for SVG or HTML content.
#[must_use]
pub fn escape(text: &str) -> String {
    text.replace('&', "&amp;").replace('<', "&lt;").replace('>', "&gt;")
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn longer_pauses_are_drawn_higher_and_overlapping_dots_merge() {
        assert!(y(1_000.0) < y(10.0));
        assert!((y(f64::INFINITY) - LABEL_MARGIN).abs() < 1e-9);
        let message = |scheduled_at, pause| MessageTiming {
            session: 1,
            scheduled_at,
            first_sent_at: scheduled_at,
            acknowledged_at: Some(scheduled_at + pause),
        };
        let messages = [message(0, 5_000), message(1, 5_000), message(60_000_000, 900_000)];
        let svg = render("a & b", &messages, &[]);
        assert_eq!(svg.matches("<circle").count(), 2);
        assert!(svg.contains("a &amp; b") && svg.ends_with("</svg>\n"));
    }
}
