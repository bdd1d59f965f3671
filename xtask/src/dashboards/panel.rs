//! The types that describe a dashboard, and their conversion to Grafana's JSON.

use serde_json::{Value, json};

use super::query;

const GRID_COLUMNS: usize = 24;
/// The dashboard schema version of Grafana 11.
const SCHEMA_VERSION: u32 = 41;
const DATASOURCE_VARIABLE: &str = "${datasource}";
/// A PromQL expression that has a result while Prometheus scrapes at least one node. Edges do not count.
const ANY_NODE_SCRAPED: &str = "(holdfast_ready unless max_over_time(holdfast_edge_nodes_heard[1d]) > 0)";

#[derive(Debug, Clone, Copy)]
pub struct Board {
    /// The short name that is used in the file name and the UID.
    pub name: &'static str,
    pub title: &'static str,
    pub description: &'static str,
    pub has_node_selector: bool,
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

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum PanelKind {
    Lines,
    Stack,
    /// The current value, in large type.
    Number,
    /// A timeline of the periods in which a series was 1.
    Timeline,
}

#[derive(Debug, Clone, Copy)]
pub struct Panel {
    pub title: &'static str,
    /// The description: what the panel shows, and which values indicate a problem.
    pub description: &'static str,
    /// A Grafana unit id.
    pub unit: &'static str,
    pub kind: PanelKind,
    /// Pairs of query and legend. The labels that select a cluster are added later.
    pub queries: &'static [(&'static str, &'static str)],
    pub red_from: Option<f64>,
    /// Values at or above this threshold are shown in green. Lower values are orange, except that 0 is red.
    pub green_from: Option<f64>,
    /// Whether a `Number` panel keeps showing its value while no node is scraped.
    pub is_shown_in_outage: bool,
    /// Whether the panel shows all jobs of the namespace, not only the selected cluster's.
    pub shows_all_jobs: bool,
    /// Set if this panel has no data in a healthy cluster. The text gives the reason.
    pub no_data_reason: Option<&'static str>,
}

type Queries = &'static [(&'static str, &'static str)];

const fn panel(
    kind: PanelKind,
    (title, unit): (&'static str, &'static str),
    description: &'static str,
    queries: Queries,
) -> Panel {
    Panel {
        title,
        description,
        unit,
        kind,
        queries,
        red_from: None,
        green_from: None,
        is_shown_in_outage: false,
        shows_all_jobs: false,
        no_data_reason: None,
    }
}

/// A line graph. `name` is the title and the unit.
pub const fn lines(name: (&'static str, &'static str), description: &'static str, queries: Queries) -> Panel {
    panel(PanelKind::Lines, name, description, queries)
}

pub const fn stack(name: (&'static str, &'static str), description: &'static str, queries: Queries) -> Panel {
    panel(PanelKind::Stack, name, description, queries)
}

/// A panel that shows the current value.
pub const fn number(
    name: (&'static str, &'static str),
    description: &'static str,
    queries: Queries,
) -> Panel {
    panel(PanelKind::Number, name, description, queries)
}

/// A timeline of the periods in which each series was 1.
pub const fn timeline(title: &'static str, description: &'static str, queries: Queries) -> Panel {
    panel(PanelKind::Timeline, (title, "none"), description, queries)
}

impl Panel {
    pub const fn red_from(self, value: f64) -> Self {
        Self { red_from: Some(value), ..self }
    }

    /// Shows values of at least `value` in green, lower values in orange, and 0 in red.
    pub const fn green_from(self, value: f64) -> Self {
        Self { green_from: Some(value), ..self }
    }

    /// Keeps a `Number` panel's value visible during an outage. Intended for panels that report the outage.
    pub const fn shown_in_outage(self) -> Self {
        Self { is_shown_in_outage: true, ..self }
    }

    /// For the metrics of a process that may be scraped as a job of its own.
    pub const fn all_jobs(self) -> Self {
        Self { shows_all_jobs: true, ..self }
    }

    pub const fn empty_when_healthy(self, reason: &'static str) -> Self {
        Self { no_data_reason: Some(reason), ..self }
    }

    /// Restricts `query` to the cluster that `labels` select. A query that uses a rate, a recording rule or
    /// `or vector(0)` still has a result after the last node has stopped, so a `Number` panel would show a
    /// stale number. Such a panel's query therefore also requires a running node, unless `is_shown_in_outage`
    /// is set.
    pub fn expression(&self, query: &str, labels: &str) -> String {
        let labels = if self.shows_all_jobs { r#"namespace="$namespace""# } else { labels };
        if self.kind == PanelKind::Number && !self.is_shown_in_outage {
            return query::add_matchers(&format!("({query}) and on () {ANY_NODE_SCRAPED}"), labels);
        }
        query::add_matchers(query, labels)
    }

    fn targets(&self, labels: &str) -> Vec<Value> {
        let letters = 'A'..='Z';
        let kind = if self.kind == PanelKind::Number { "instant" } else { "range" };
        let target = |(letter, (query, legend)): (char, &(&str, &str))| {
            json!({
                "refId": letter, "datasource": datasource(), "editorMode": "code", kind: true,
                "expr": self.expression(query, labels), "legendFormat": legend,
            })
        };
        letters.zip(self.queries).map(target).collect()
    }

    /// The panel's color steps. Grafana shows "No data" in the color of the first step.
    fn thresholds(&self) -> Vec<Value> {
        let step = |color: &str, value: Option<f64>| json!({"color": color, "value": value});
        let mut steps = match (self.kind, self.green_from) {
            (_, Some(_)) => {
                vec![step("red", None), step("orange", Some(1.0)), step("green", self.green_from)]
            }
            (PanelKind::Number, None) => vec![step("text", None), step("green", Some(0.0))],
            (PanelKind::Lines | PanelKind::Stack | PanelKind::Timeline, None) => vec![step("green", None)],
        };
        steps.extend(self.red_from.map(|red| step("red", Some(red))));
        steps
    }

    fn json(&self, labels: &str) -> Value {
        json!({
            "type": self.grafana_type(), "title": self.title, "description": self.description, "datasource": datasource(),
            "targets": self.targets(labels), "options": self.options(),
            "fieldConfig": {
                "defaults": {
                    "unit": self.unit, "min": 0, "custom": self.custom_field_config(), "mappings": self.mappings(),
                    "thresholds": {"mode": "absolute", "steps": self.thresholds()},
                },
                "overrides": [],
            },
        })
    }

    fn grafana_type(&self) -> &'static str {
        match self.kind {
            PanelKind::Lines | PanelKind::Stack => "timeseries",
            PanelKind::Number => "stat",
            PanelKind::Timeline => "state-timeline",
        }
    }

    fn custom_field_config(&self) -> Value {
        match self.kind {
            PanelKind::Lines => json!({"lineWidth": 1, "fillOpacity": 8, "showPoints": "never"}),
            PanelKind::Stack => {
                json!({"lineWidth": 1, "fillOpacity": 40, "showPoints": "never", "stacking": {"mode": "normal"}})
            }
            PanelKind::Number => json!({}),
            PanelKind::Timeline => json!({"lineWidth": 0, "fillOpacity": 70}),
        }
    }

    fn mappings(&self) -> Value {
        if self.kind != PanelKind::Timeline {
            return json!([]);
        }
        let word = |text: &str, color: &str| json!({"text": text, "color": color});
        json!([{"type": "value", "options": {"0": word("no", "transparent"), "1": word("yes", "green")}}])
    }

    fn options(&self) -> Value {
        let legend = json!({"displayMode": "list", "placement": "bottom", "showLegend": true});
        match self.kind {
            PanelKind::Lines | PanelKind::Stack => {
                json!({"legend": legend, "tooltip": {"mode": "multi", "sort": "desc"}})
            }
            PanelKind::Number => json!({
                "colorMode": "value", "graphMode": "none", "textMode": "auto",
                "reduceOptions": {"calcs": ["last"], "fields": "", "values": false},
            }),
            PanelKind::Timeline => {
                json!({"showValue": "never", "rowHeight": 0.8, "legend": {"showLegend": false}})
            }
        }
    }

    fn height(&self) -> usize {
        if self.kind == PanelKind::Number { 4 } else { 8 }
    }
}

fn datasource() -> Value {
    json!({"type": "prometheus", "uid": DATASOURCE_VARIABLE})
}

impl Board {
    pub fn file_name(&self) -> String {
        format!("{}.json", self.name)
    }

    pub fn panels(&self) -> impl Iterator<Item = &'static Panel> {
        self.rows.iter().flat_map(|row| row.panels)
    }

    /// The label matchers that apply the dashboard's variables. They are added to each PromQL selector.
    pub fn label_matchers(&self) -> &'static str {
        if self.has_node_selector {
            r#"namespace="$namespace", job="$job", instance=~"$instance""#
        } else {
            r#"namespace="$namespace", job="$job""#
        }
    }

    pub fn to_grafana_json(self) -> Value {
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
                (GRID_COLUMNS, 1),
            );
            y += 1;
            let left = |at: usize| at * GRID_COLUMNS / row.panels.len();
            for (at, panel) in row.panels.iter().enumerate() {
                place(
                    panel.json(self.label_matchers()),
                    (left(at), y),
                    (left(at + 1) - left(at), panel.height()),
                );
            }
            y += row.panels.iter().map(Panel::height).max().unwrap_or(0);
        }
        json!({
            "uid": format!("holdfast-{}", self.name), "title": format!("Holdfast / {}", self.title),
            "description": self.description, "tags": ["holdfast"], "schemaVersion": SCHEMA_VERSION, "editable": false,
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
        if self.has_node_selector {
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
        "name": name, "label": label, "type": "query", "datasource": datasource(), "refresh": 2, "sort": 1,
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
