//! Shows the daily measures: as plots, as JSON, and in the progress output.

use std::path::Path;

use serde_json::json;

use super::trends::Series;
use crate::dashboards::live::graph::{self, Frame};
use crate::dashboards::live::picture::draw_text;
use crate::dashboards::live::seen::PanelSeries;

pub const SVG_FILE: &str = "days.svg";
const COLUMNS: usize = 2;
const PLOT_WIDTH: f64 = 600.0;
const PLOT_HEIGHT: f64 = 200.0;

pub fn write(home: &Path, days: u32, series: &Series) -> anyhow::Result<()> {
    let width = PLOT_WIDTH * COLUMNS as f64;
    let height = PLOT_HEIGHT * series.len().div_ceil(COLUMNS) as f64;
    let mut svg = format!(
        "<svg xmlns=\"http://www.w3.org/2000/svg\" viewBox=\"0 0 {width} {height}\" \
         font-family=\"sans-serif\">\n<rect width=\"100%\" height=\"100%\" fill=\"#111217\"/>\n"
    );
    // The axis has a label at each quarter.
    let time_range = (0.0, days.next_multiple_of(4).into());
    let mut all = Vec::new();
    for (position, (measure, values)) in series.iter().enumerate() {
        let (name, unit) = measure.name_and_unit();
        let x = PLOT_WIDTH * (position % COLUMNS) as f64;
        let y = PLOT_HEIGHT * (position / COLUMNS) as f64;
        let frame = Frame { x, y, width: PLOT_WIDTH, height: PLOT_HEIGHT, time_range, time_unit: "days" };
        let points = values.iter().map(|(day, value)| (f64::from(*day), *value)).collect();
        draw_text(&mut svg, x + 10.0, y + 20.0, 13, "#ffffff", name);
        graph::draw_lines(&mut svg, &[PanelSeries { legend: unit.to_owned(), points }], "none", frame);
        all.push(json!({"name": name, "unit": unit, "days": values.values().collect::<Vec<_>>()}));
    }
    std::fs::write(home.join(SVG_FILE), svg + "</svg>\n")?;
    Ok(std::fs::write(home.join("days.json"), format!("{:#}\n", json!(all)))?)
}

/// The last value of each measure, four on a line.
pub fn format_latest(series: &Series) -> String {
    let values = series.iter().filter_map(|(measure, values)| {
        let (name, unit) = measure.name_and_unit();
        Some(format!("{name} {:.0} {unit}", values.last_key_value()?.1))
    });
    values.collect::<Vec<_>>().chunks(4).map(|line| line.join("; ")).collect::<Vec<_>>().join("\n    ")
}
