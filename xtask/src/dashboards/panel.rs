//! The types that describe a dashboard, and their conversion to Grafana's JSON.

use serde_json::{Value, json};

use super::query;

/// Width of a dashboard in Grafana's grid.
const COLUMNS: usize = 24;
/// The dashboard schema version of Grafana 11.
const SCHEMA: u32 = 41;
/// The variable by which panels refer to the selected data source.
const SOURCE: &str = "${datasource}";
/// A PromQL expression that has a result while Prometheus scrapes at least one node. Edges do not count.
const ANY_NODE: &str = "(holdfast_ready unless max_over_time(holdfast_edge_nodes_heard[1d]) > 0)";

#[derive(Debug, Clone, Copy)]
pub struct Board {
    /// The short name that is used in the file name and the UID.
    pub name: &'static str,
    pub title: &'static str,
    /// The description.
    pub about: &'static str,
    /// Whether the dashboard has a node selector.
    pub by_node: bool,
    /// The rows, ordered from symptoms to causes.
    pub rows: &'static [Row],
}

/// Panels side by side, under a heading.
#[derive(Debug, Clone, Copy)]
pub struct Row {
    pub title: &'static str,
    /// The row's panels, which all have the same width.
    pub panels: &'static [Panel],
}

/// How a panel shows its queries.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Shape {
    /// One line per series.
    Lines,
    /// Stacked areas.
    Stack,
    /// The current value, in large type.
    Number,
    /// A timeline of the periods in which a series was 1.
    Times,
}

#[derive(Debug, Clone, Copy)]
pub struct Panel {
    pub title: &'static str,
    /// The description: what the panel shows, and which values indicate a problem.
    pub about: &'static str,
    /// A Grafana unit id.
    pub unit: &'static str,
    pub shape: Shape,
    /// Pairs of query and legend. The labels that select a cluster are added later.
    pub queries: &'static [(&'static str, &'static str)],
    /// Values at or above this threshold are shown in red.
    pub red: Option<f64>,
    /// Values at or above this threshold are shown in green. Lower values are orange, except that 0 is red.
    pub green: Option<f64>,
    /// Whether a `Number` panel keeps showing its value while no node is scraped.
    pub is_shown_in_outage: bool,
    /// Whether the panel shows all jobs of the namespace, not only the selected cluster's.
    pub shows_all_jobs: bool,
    /// Set if this panel has no data in a healthy cluster. The text gives the reason.
    pub quiet: Option<&'static str>,
}

type Queries = &'static [(&'static str, &'static str)];

const fn panel(
    shape: Shape,
    (title, unit): (&'static str, &'static str),
    about: &'static str,
    queries: Queries,
) -> Panel {
    Panel {
        title,
        about,
        unit,
        shape,
        queries,
        red: None,
        green: None,
        is_shown_in_outage: false,
        shows_all_jobs: false,
        quiet: None,
    }
}

/// A line graph. `name` is the title and the unit.
pub const fn lines(name: (&'static str, &'static str), about: &'static str, queries: Queries) -> Panel {
    panel(Shape::Lines, name, about, queries)
}

/// A stacked area graph.
pub const fn stack(name: (&'static str, &'static str), about: &'static str, queries: Queries) -> Panel {
    panel(Shape::Stack, name, about, queries)
}

/// A panel that shows the current value.
pub const fn number(name: (&'static str, &'static str), about: &'static str, queries: Queries) -> Panel {
    panel(Shape::Number, name, about, queries)
}

/// A timeline of the periods in which each series was 1.
pub const fn times(title: &'static str, about: &'static str, queries: Queries) -> Panel {
    panel(Shape::Times, (title, "none"), about, queries)
}

impl Panel {
    /// Shows values of at least `value` in red.
    pub const fn red_from(self, value: f64) -> Self {
        Self { red: Some(value), ..self }
    }

    /// Shows values of at least `value` in green, lower values in orange, and 0 in red.
    pub const fn green_from(self, value: f64) -> Self {
        Self { green: Some(value), ..self }
    }

    /// Keeps a `Number` panel's value visible during an outage. Intended for panels that report the outage.
    pub const fn shown_in_outage(self) -> Self {
        Self { is_shown_in_outage: true, ..self }
    }

    /// For the metrics of a process that may be scraped as a job of its own.
    pub const fn all_jobs(self) -> Self {
        Self { shows_all_jobs: true, ..self }
    }

    /// Marks a panel that has no data while the cluster is healthy.
    pub const fn quiet(self, why: &'static str) -> Self {
        Self { quiet: Some(why), ..self }
    }

    /// Restricts `query` to the cluster that `labels` select. A query that uses a rate, a recording rule or
    /// `or vector(0)` still has a result after the last node has stopped, so a `Number` panel would show a
    /// stale number. Such a panel's query therefore also requires a running node, unless `is_shown_in_outage`
    /// is set.
    pub fn expression(&self, query: &str, labels: &str) -> String {
        let labels = if self.shows_all_jobs { r#"namespace="$namespace""# } else { labels };
        if self.shape == Shape::Number && !self.is_shown_in_outage {
            return query::within(&format!("({query}) and on () {ANY_NODE}"), labels);
        }
        query::within(query, labels)
    }

    fn targets(&self, labels: &str) -> Vec<Value> {
        let letters = 'A'..='Z';
        let kind = if self.shape == Shape::Number { "instant" } else { "range" };
        let target = |(letter, (query, legend)): (char, &(&str, &str))| {
            json!({
                "refId": letter, "datasource": source(), "editorMode": "code", kind: true,
                "expr": self.expression(query, labels), "legendFormat": legend,
            })
        };
        letters.zip(self.queries).map(target).collect()
    }

    /// The panel's color steps. Grafana shows "No data" in the color of the first step.
    fn thresholds(&self) -> Vec<Value> {
        let step = |color: &str, value: Option<f64>| json!({"color": color, "value": value});
        let mut steps = match (self.shape, self.green) {
            (_, Some(_)) => vec![step("red", None), step("orange", Some(1.0)), step("green", self.green)],
            (Shape::Number, None) => vec![step("text", None), step("green", Some(0.0))],
            (Shape::Lines | Shape::Stack | Shape::Times, None) => vec![step("green", None)],
        };
        steps.extend(self.red.map(|red| step("red", Some(red))));
        steps
    }

    fn json(&self, labels: &str) -> Value {
        json!({
            "type": self.kind(), "title": self.title, "description": self.about, "datasource": source(),
            "targets": self.targets(labels), "options": self.options(),
            "fieldConfig": {
                "defaults": {
                    "unit": self.unit, "min": 0, "custom": self.custom(), "mappings": self.mappings(),
                    "thresholds": {"mode": "absolute", "steps": self.thresholds()},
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
                "colorMode": "value", "graphMode": "none", "textMode": "auto",
                "reduceOptions": {"calcs": ["last"], "fields": "", "values": false},
            }),
            Shape::Times => json!({"showValue": "never", "rowHeight": 0.8, "legend": {"showLegend": false}}),
        }
    }

    /// The panel's height in Grafana grid rows.
    fn height(&self) -> usize {
        if self.shape == Shape::Number { 4 } else { 8 }
    }
}

fn source() -> Value {
    json!({"type": "prometheus", "uid": SOURCE})
}

impl Board {
    pub fn file(&self) -> String {
        format!("{}.json", self.name)
    }

    pub fn panels(&self) -> impl Iterator<Item = &'static Panel> {
        self.rows.iter().flat_map(|row| row.panels)
    }

    /// The label matchers that apply the dashboard's variables. They are added to each PromQL selector.
    pub fn labels(&self) -> &'static str {
        if self.by_node {
            r#"namespace="$namespace", job="$job", instance=~"$instance""#
        } else {
            r#"namespace="$namespace", job="$job""#
        }
    }

    /// The dashboard in Grafana's format.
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
            variable("namespace", "Namespace", &of("namespace", "")),
            variable("job", "Cluster", &of("job", r#"{namespace="$namespace"}"#)),
        ];
        if self.by_node {
            let among = r#"{namespace="$namespace", job="$job"}"#;
            let mut nodes = variable("instance", "Node", &of("instance", among));
            nodes["multi"] = json!(true);
            nodes["includeAll"] = json!(true);
            nodes["allValue"] = json!(".*");
            nodes["current"] = json!({"text": "All", "value": "$__all"});
            all.push(nodes);
        }
        all
    }
}

/// A query variable, which Grafana refreshes when the time range changes.
fn variable(name: &str, label: &str, query: &str) -> Value {
    json!({
        "name": name, "label": label, "type": "query", "datasource": source(), "refresh": 2, "sort": 1,
        "query": {"query": query, "refId": name}, "definition": query,
    })
}

/// Returns the links to the other dashboards. Following a link keeps the variables and the time range.
fn links() -> Value {
    json!({
        "type": "dashboards", "title": "Holdfast", "tags": ["holdfast"], "asDropdown": true,
        "includeVars": true, "keepTime": true, "targetBlank": false,
    })
}
