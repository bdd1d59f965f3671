//! The documented operations and their filters. `tests/tidy` keeps the documents equal to the routes.

use std::collections::BTreeMap;

use serde_json::Value;

use super::permissions::Permissions;
use super::script::{self, Request};

#[derive(PartialEq)]
struct Operation {
    listener: &'static str,
    method: String,
    path: String,
    parameters: Vec<String>,
}

impl Operation {
    fn name(&self) -> String {
        format!("{} {} {}", self.listener, self.method, self.path)
    }

    fn matches(&self, request: &Request) -> bool {
        let method = if request.method == "SOCKET" { "GET" } else { &request.method };
        if self.listener != request.listener || self.method != method {
            return false;
        }
        // The variable holds a whole path.
        let path = request.url.split('?').next().unwrap_or_default().replace("{link}", "/v1/files/link");
        let own = self.path.split('/');
        let other = path.split('/');
        own.clone().count() == other.clone().count()
            && own.zip(other).all(|(own, other)| own == other || own.starts_with('{'))
    }
}

pub struct ApiSpec {
    operations: Vec<Operation>,
    filters: BTreeMap<String, String>,
}

impl ApiSpec {
    pub fn read() -> Self {
        let mut operations = Vec::new();
        for (listener, name) in [("public", "public"), ("staff", "staff"), ("ops", "admin")] {
            let text = std::fs::read_to_string(format!("docs/openapi/{name}.json")).expect(name);
            let document: Value = serde_json::from_str(&text).expect("JSON");
            for (path, methods) in document["paths"].as_object().expect("paths") {
                for (method, operation) in methods.as_object().expect("methods") {
                    let all = operation["parameters"].as_array().into_iter().flatten();
                    let names = all.filter(|it| it["in"] == "query").filter_map(|it| it["name"].as_str());
                    let method = method.to_uppercase();
                    let parameters = names.map(str::to_owned).collect();
                    operations.push(Operation { listener, method, path: path.clone(), parameters });
                }
            }
        }
        Self { operations, filters: toml::from_str(&script::read("filters.toml")).expect("filters") }
    }

    /// As in the router, a literal segment takes precedence over a parameter.
    fn operation(&self, request: &Request) -> Option<&Operation> {
        let matching = self.operations.iter().filter(|operation| operation.matches(request));
        matching.min_by_key(|operation| operation.path.matches('{').count())
    }

    /// The name of each operation, such as `staff GET /v1/records`.
    pub fn operation_names(&self) -> impl Iterator<Item = String> {
        self.operations.iter().map(Operation::name)
    }

    pub fn name_of(&self, request: &Request) -> Option<String> {
        self.operation(request).map(Operation::name)
    }

    /// The queries to append to a request, one at a time.
    pub fn filters(&self, request: &Request) -> Vec<&str> {
        if request.option("filters").is_empty() {
            return Vec::new();
        }
        let parameters = &self.operation(request).expect(&request.url).parameters;
        let unused = parameters.iter().filter(|name| !request.has_parameter(name));
        unused.filter_map(|name| self.filters.get(name)).flat_map(|list| list.split_whitespace()).collect()
    }
}

#[test]
fn every_documented_operation_and_filter_is_classified() {
    let api = ApiSpec::read();
    let lines = script::lines("operations.txt", &Permissions::read());
    let requests = lines.iter().map(|(line, _)| Request::parse(line));
    let requests: Vec<_> = requests.filter_map(|request| Some((api.operation(&request)?, request))).collect();
    let mut missing = Vec::new();
    for operation in &api.operations {
        let Operation { listener, method, path, parameters } = operation;
        let own: Vec<_> = requests.iter().filter(|(of, _)| *of == operation).map(|(_, it)| it).collect();
        let has_filters = own.iter().any(|request| !request.option("filters").is_empty());
        let is_sent = |name: &String| {
            (has_filters && api.filters.contains_key(name)) || own.iter().any(|it| it.has_parameter(name))
        };
        if own.is_empty() {
            missing.push(operation.name());
        } else if method == "GET" {
            let unsent = parameters.iter().filter(|name| !is_sent(name));
            missing.extend(unsent.map(|name| format!("{listener} GET {path}?{name}")));
        }
    }
    assert!(
        missing.is_empty(),
        "add to operations.txt or filters.toml in tests/it/access:\n{}",
        missing.join("\n")
    );
}
