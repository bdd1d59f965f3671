//! An SVG chart of a run: one dot per message, showing its pause over time, and a band for each fault.

use std::collections::BTreeSet;
use std::fmt::Write as _;

use super::window::{Message, Span, UnixMicros};

/// Size of the plot area.
const WIDTH: f64 = 1_400.0;
const HEIGHT: f64 = 420.0;
/// Space for labels around the plot area.
const MARGIN: f64 = 60.0;
/// Range of the logarithmic pause axis.
const MIN_MS: f64 = 1.0;
const MAX_MS: f64 = 100_000.0;

/// A labelled band in the chart.
pub struct Mark {
    /// From the start of the fault until recovery.
    pub span: Span,
    pub label: String,
}

/// The time axis.
struct Scale {
    from: UnixMicros,
    to: UnixMicros,
}

impl Scale {
    fn x(&self, at: UnixMicros) -> f64 {
        let duration = self.to.saturating_sub(self.from).max(1) as f64;
        MARGIN + at.saturating_sub(self.from) as f64 / duration * WIDTH
    }
}

fn y(pause: f64) -> f64 {
    let fraction = (pause.clamp(MIN_MS, MAX_MS) / MIN_MS).ln() / (MAX_MS / MIN_MS).ln();
    MARGIN + HEIGHT * (1.0 - fraction)
}

/// Renders the messages and marks as an SVG document.
#[must_use]
pub fn render(title: &str, messages: &[Message], marks: &[Mark]) -> String {
    let from = messages.iter().map(|message| message.scheduled).min().unwrap_or(0);
    let to = messages.iter().map(|message| message.scheduled).max().unwrap_or(from);
    let scale = Scale { from, to };
    let mut svg = String::new();
    // Writing to a `String` cannot fail.
    let _ = write!(
        svg,
        "<svg xmlns=\"http://www.w3.org/2000/svg\" viewBox=\"0 0 {} {}\" font-family=\"sans-serif\" font-size=\"12\">\n\
         <rect width=\"100%\" height=\"100%\" fill=\"white\"/>\n<text x=\"{MARGIN}\" y=\"24\" font-size=\"16\">{}</text>\n",
        WIDTH + 2.0 * MARGIN,
        HEIGHT + 2.0 * MARGIN,
        escape(title),
    );
    write_axes(&mut svg, &scale);
    for mark in marks {
        write_mark(&mut svg, &scale, mark);
    }
    write_dots(&mut svg, &scale, messages);
    svg.push_str("</svg>\n");
    svg
}

fn write_axes(svg: &mut String, scale: &Scale) {
    for (pause, label) in
        [(1.0, "1 ms"), (10.0, "10 ms"), (100.0, "100 ms"), (1e3, "1 s"), (1e4, "10 s"), (1e5, "100 s")]
    {
        let y = y(pause);
        let end = MARGIN + WIDTH;
        let _ = writeln!(
            svg,
            "<line x1=\"{MARGIN}\" x2=\"{end}\" y1=\"{y:.1}\" y2=\"{y:.1}\" stroke=\"#ddd\"/>\
             <text x=\"{}\" y=\"{:.1}\" text-anchor=\"end\">{label}</text>",
            MARGIN - 6.0,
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
            MARGIN + HEIGHT + 18.0
        );
    }
}

fn write_mark(svg: &mut String, scale: &Scale, Mark { span, label }: &Mark) {
    let x = scale.x(span.from);
    let end = scale.x(span.to);
    let _ = writeln!(
        svg,
        "<rect x=\"{x:.1}\" y=\"{MARGIN}\" width=\"{:.1}\" height=\"{HEIGHT}\" fill=\"#fdecea\"/>\
         <line x1=\"{x:.1}\" x2=\"{x:.1}\" y1=\"{MARGIN}\" y2=\"{}\" stroke=\"#c0392b\"/>\
         <text transform=\"translate({:.1} {}) rotate(90)\" fill=\"#c0392b\" font-size=\"10\">{label}</text>",
        (end - x).max(1.0),
        MARGIN + HEIGHT,
        x + 3.0,
        MARGIN + 4.0
    );
}

/// Dots at the same position are drawn once.
fn write_dots(svg: &mut String, scale: &Scale, messages: &[Message]) {
    let position = |message: &Message| {
        let x = scale.x(message.scheduled);
        let y = y(message.pause());
        ((x * 2.0).round() as i64, (y * 2.0).round() as i64, message.acknowledged.is_none())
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
        assert!((y(f64::INFINITY) - MARGIN).abs() < 1e-9);
        let message = |scheduled, pause| Message {
            session: 1,
            scheduled,
            first_sent: scheduled,
            acknowledged: Some(scheduled + pause),
        };
        let messages = [message(0, 5_000), message(1, 5_000), message(60_000_000, 900_000)];
        let svg = render("a & b", &messages, &[]);
        assert_eq!(svg.matches("<circle").count(), 2);
        assert!(svg.contains("a &amp; b") && svg.ends_with("</svg>\n"));
    }
}
