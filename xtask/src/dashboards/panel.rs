//! What a dashboard is made of, and its form for Grafana. Never knows what a metric means.

use serde_json::{Value, json};

use super::query;

/// Width of a dashboard in Grafana's grid.
const COLUMNS: usize = 24;
/// The version of the form, that of Grafana 11.
const SCHEMA: u32 = 41;
/// How a panel names the data source that is chosen above.
const SOURCE: &str = "${datasource}";

/// A dashboard.
#[derive(Debug, Clone, Copy)]
pub struct Board {
    /// Of its file and its address.
    pub name: &'static str,
    /// For people.
    pub title: &'static str,
    /// What it is for.
    pub about: &'static str,
    /// Whether one node or several can be chosen.
    pub by_node: bool,
    /// From symptoms to causes.
    pub rows: &'static [Row],
}

/// Panels beside each other, under a heading.
#[derive(Debug, Clone, Copy)]
pub struct Row {
    /// The heading.
    pub title: &'static str,
    /// What stands there, of equal width.
    pub panels: &'static [Panel],
}

/// How a panel shows its queries.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Shape {
    /// A line each.
    Lines,
    /// Areas on top of each other.
    Stack,
    /// The last value, large.
    Number,
    /// When something was 1.
    Times,
}

/// A panel.
#[derive(Debug, Clone, Copy)]
pub struct Panel {
    /// For people.
    pub title: &'static str,
    /// What it tells, and what is bad.
    pub about: &'static str,
    /// One of Grafana's.
    pub unit: &'static str,
    /// How it is shown.
    pub shape: Shape,
    /// Each with the name of its series; labels of the cluster are put in.
    pub queries: &'static [(&'static str, &'static str)],
    /// From here on a number is red; below it, when it is negative.
    pub red: Option<f64>,
    /// Why a healthy cluster has no data for it.
    pub quiet: Option<&'static str>,
}

type Queries = &'static [(&'static str, &'static str)];

const fn panel(
    shape: Shape,
    (title, unit): (&'static str, &'static str),
    about: &'static str,
    queries: Queries,
) -> Panel {
    Panel { title, about, unit, shape, queries, red: None, quiet: None }
}

/// Lines.
pub const fn lines(name: (&'static str, &'static str), about: &'static str, queries: Queries) -> Panel {
    panel(Shape::Lines, name, about, queries)
}

/// Areas on top of each other.
pub const fn stack(name: (&'static str, &'static str), about: &'static str, queries: Queries) -> Panel {
    panel(Shape::Stack, name, about, queries)
}

/// The last value.
pub const fn number(name: (&'static str, &'static str), about: &'static str, queries: Queries) -> Panel {
    panel(Shape::Number, name, about, queries)
}

/// When something was 1.
pub const fn times(title: &'static str, about: &'static str, queries: Queries) -> Panel {
    panel(Shape::Times, (title, "none"), about, queries)
}

impl Panel {
    /// Red from this value on.
    pub const fn red_from(self, value: f64) -> Self {
        Self { red: Some(value), ..self }
    }

    /// Has no data as long as all is well.
    pub const fn quiet(self, why: &'static str) -> Self {
        Self { quiet: Some(why), ..self }
    }

    fn targets(&self, labels: &str) -> Vec<Value> {
        let letters = 'A'..='Z';
        let target = |(letter, (query, legend)): (char, &(&str, &str))| {
            json!({
                "refId": letter, "datasource": source(), "editorMode": "code", "range": true,
                "expr": query::within(query, labels), "legendFormat": legend,
            })
        };
        letters.zip(self.queries).map(target).collect()
    }

    fn json(&self, labels: &str) -> Value {
        let thresholds = match self.red {
            Some(red) => json!([{"color": "green", "value": null}, {"color": "red", "value": red}]),
            None => json!([{"color": "green", "value": null}]),
        };
        json!({
            "type": self.kind(), "title": self.title, "description": self.about, "datasource": source(),
            "targets": self.targets(labels), "options": self.options(),
            "fieldConfig": {
                "defaults": {
                    "unit": self.unit, "min": 0, "custom": self.custom(), "mappings": self.mappings(),
                    "thresholds": {"mode": "absolute", "steps": thresholds},
                },
                "overrides": [],
            },
        })
    }

    fn kind(&self) -> &'static str {
        match self.shape {
            Shape::Lines | Shape::Stack => "timeseries",
            Shape::Number => "stat",
            Shape::Times => "state-timeline",
        }
    }

    fn custom(&self) -> Value {
        match self.shape {
            Shape::Lines => json!({"lineWidth": 1, "fillOpacity": 8, "showPoints": "never"}),
            Shape::Stack => {
                json!({"lineWidth": 1, "fillOpacity": 40, "showPoints": "never", "stacking": {"mode": "normal"}})
            }
            Shape::Number => json!({}),
            Shape::Times => json!({"lineWidth": 0, "fillOpacity": 70}),
        }
    }

    fn mappings(&self) -> Value {
        if self.shape != Shape::Times {
            return json!([]);
        }
        let word = |text: &str, color: &str| json!({"text": text, "color": color});
        json!([{"type": "value", "options": {"0": word("no", "transparent"), "1": word("yes", "green")}}])
    }

    fn options(&self) -> Value {
        let legend = json!({"displayMode": "list", "placement": "bottom", "showLegend": true});
        match self.shape {
            Shape::Lines | Shape::Stack => {
                json!({"legend": legend, "tooltip": {"mode": "multi", "sort": "desc"}})
            }
            Shape::Number => json!({
                "colorMode": "value", "graphMode": "area", "textMode": "auto",
                "reduceOptions": {"calcs": ["lastNotNull"], "fields": "", "values": false},
            }),
            Shape::Times => json!({"showValue": "never", "rowHeight": 0.8, "legend": {"showLegend": false}}),
        }
    }

    /// Rows of Grafana's grid.
    fn height(&self) -> usize {
        if self.shape == Shape::Number { 4 } else { 8 }
    }
}

fn source() -> Value {
    json!({"type": "prometheus", "uid": SOURCE})
}

impl Board {
    /// Of its file.
    pub fn file(&self) -> String {
        format!("{}.json", self.name)
    }

    /// All of its panels.
    pub fn panels(&self) -> impl Iterator<Item = &'static Panel> {
        self.rows.iter().flat_map(|row| row.panels)
    }

    /// What Grafana chooses by in each selector.
    pub fn labels(&self) -> &'static str {
        if self.by_node {
            r#"namespace="$namespace", job="$job", instance=~"$instance""#
        } else {
            r#"namespace="$namespace", job="$job""#
        }
    }

    /// Its form for Grafana.
    pub fn json(&self) -> Value {
        let (mut panels, mut id, mut y) = (Vec::new(), 0, 0);
        let mut place = |mut panel: Value, (x, y): (usize, usize), (w, h): (usize, usize)| {
            id += 1;
            panel["id"] = json!(id);
            panel["gridPos"] = json!({"x": x, "y": y, "w": w, "h": h});
            panels.push(panel);
        };
        for row in self.rows {
            place(
                json!({"type": "row", "title": row.title, "collapsed": false, "panels": []}),
                (0, y),
                (COLUMNS, 1),
            );
            y += 1;
            let left = |at: usize| at * COLUMNS / row.panels.len();
            for (at, panel) in row.panels.iter().enumerate() {
                place(panel.json(self.labels()), (left(at), y), (left(at + 1) - left(at), panel.height()));
            }
            y += row.panels.iter().map(Panel::height).max().unwrap_or(0);
        }
        json!({
            "uid": format!("holdfast-{}", self.name), "title": format!("Holdfast / {}", self.title),
            "description": self.about, "tags": ["holdfast"], "schemaVersion": SCHEMA, "editable": false,
            "graphTooltip": 1, "refresh": "30s", "time": {"from": "now-3h", "to": "now"}, "timezone": "browser",
            "templating": {"list": self.variables()}, "links": [links()], "panels": panels,
        })
    }

    fn variables(&self) -> Vec<Value> {
        let of = |label: &str, among: &str| format!("label_values(holdfast_build_info{among}, {label})");
        let mut all = vec![
            json!({"name": "datasource", "label": "Data source", "type": "datasource", "query": "prometheus"}),
            variable(("namespace", "Namespace"), &of("namespace", "")),
            variable(("job", "Cluster"), &of("job", r#"{namespace="$namespace"}"#)),
        ];
        if self.by_node {
            let among = r#"{namespace="$namespace", job="$job"}"#;
            let mut nodes = variable(("instance", "Node"), &of("instance", among));
            nodes["multi"] = json!(true);
            nodes["includeAll"] = json!(true);
            nodes["allValue"] = json!(".*");
            nodes["current"] = json!({"text": "All", "value": "$__all"});
            all.push(nodes);
        }
        all
    }
}

/// Filled again when the time range changes.
fn variable((name, label): (&str, &str), query: &str) -> Value {
    json!({
        "name": name, "label": label, "type": "query", "datasource": source(), "refresh": 2, "sort": 1,
        "query": {"query": query, "refId": name}, "definition": query,
    })
}

/// To the others, with the same choices.
fn links() -> Value {
    json!({
        "type": "dashboards", "title": "Holdfast", "tags": ["holdfast"], "asDropdown": true,
        "includeVars": true, "keepTime": true, "targetBlank": false,
    })
}
