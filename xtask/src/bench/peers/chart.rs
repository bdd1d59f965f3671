//! An SVG bar chart of `bench peers`: each system's median rate, its range, and its work for one message.

use std::fmt::Write as _;

use super::System;
use super::summary::{Series, format_thousands};

const WIDTH: u32 = 780;
/// Height of the title, and of each system's row.
const TITLE_HEIGHT: usize = 68;
const ROW_HEIGHT: usize = 56;
/// The x coordinate at which the bars start, and the length of the fastest round's bar.
const BARS_LEFT: f64 = 150.0;
const MAX_BAR_WIDTH: f64 = 540.0;

/// Renders the chart, with `conditions` below its title.
pub fn render(conditions: &str, all: &[Series]) -> String {
    let height = TITLE_HEIGHT + ROW_HEIGHT * all.len();
    let mut svg = format!(
        r##"<svg xmlns="http://www.w3.org/2000/svg" viewBox="0 0 {WIDTH} {height}" font-family="sans-serif" font-size="14">
<title>Durable messages per second</title>
<rect width="100%" height="100%" fill="white"/>
<text x="16" y="28" font-size="17" font-weight="bold">Durable messages per second</text>
<text x="16" y="48" font-size="12" fill="#555">{conditions}</text>
"##
    );
    let fastest = all.iter().map(|series| series.min_median_max_rates()[2]).fold(1.0, f64::max);
    for (index, series) in all.iter().enumerate() {
        let [from, length, to] = series.min_median_max_rates().map(|rate| rate / fastest * MAX_BAR_WIDTH);
        let name = series.system.name();
        let work = series.system.work_per_message();
        let rate = format_thousands(series.min_median_max_rates()[1]);
        let color = if series.system == System::Holdfast { "#2f7fd1" } else { "#aab2bd" };
        // Writing to a `String` cannot fail.
        let _ = write!(
            svg,
            r##"<g transform="translate({BARS_LEFT} {})">
<text x="-10" y="17" text-anchor="end">{name}</text>
<rect x="0" width="{length:.0}" height="24" fill="{color}"/>
<path d="M{from:.0} 7v10m0 -5H{to:.0}m0 -5v10" fill="none" stroke="#222"/>
<text x="{:.0}" y="17">{rate}</text>
<text y="39" font-size="10.5" fill="#555">{work}</text>
</g>
"##,
            TITLE_HEIGHT + ROW_HEIGHT * index,
            to + 8.0
        );
    }
    svg + "</svg>\n"
}
