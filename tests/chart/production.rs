//! Follows the production page without Kubernetes: Secrets become folders, and the chart is only rendered.

use std::path::Path;
use std::process::Command;

use serde_json::Value;

use super::process::environment;
use super::shapes::validate;
use super::support::{Objects, Tools, chart_dir, items, tools};

const PAGE: &str = include_str!("../../docs/runbook/kubernetes.md");
const CASSANDRA: &str = include_str!("../../helm/holdfast/cassandra-datacenter.yaml");

const COMMAND_STUBS: &str = r#"
docker() { :; }
holdfast() { echo 'a long password' | "$BINARY" "$@"; }
helm() { "$HELM" template "${@:2}" >~/release.yaml; }
kubectl() {
  if [ "$3" = apply ]; then cp "$5" ~/applied.yaml; fi
  [ "$4" = secret ] || return 0
  local secret=~/secrets/$6 option value
  mkdir -p "$secret"
  for option in "${@:7}"; do
    value=${option#*=}
    case $option in
      --from-literal=*) echo "${value#*=}" >"$secret/${value%%=*}" ;;
      --from-file=*=*) cp "${value#*=}" "$secret/${value%%=*}" ;;
      *) find "$value" -type f -exec cp {} "$secret" ';' ;;
    esac
  done
}
"#;

/// Runs the first four steps in a new home directory.
fn install(tools: &Tools) -> tempfile::TempDir {
    let home = tempfile::tempdir().expect("a directory");
    let blocks = PAGE.split("```sh\n").skip(1).take(4).filter_map(|rest| rest.split("```").next());
    let mut bash = Command::new("bash");
    bash.arg("-ec").arg([COMMAND_STUBS].into_iter().chain(blocks).collect::<String>());
    bash.current_dir(chart_dir().join("../..")).env("HOME", home.path()).env("KUBECONFIG", "/dev/null");
    bash.env("BINARY", env!("CARGO_BIN_EXE_holdfast")).env("HELM", tools.path("helm4"));
    let output = bash.output().expect("bash runs");
    assert!(output.status.success(), "{output:?}");
    home
}

fn read(home: &Path, name: &str) -> String {
    std::fs::read_to_string(home.join(name)).expect(name)
}

#[test]
fn the_page_creates_every_secret_and_the_binary_accepts_its_configuration() {
    let Some(tools) = tools() else { return };
    let home = install(&tools);
    let text = read(home.path(), "release.yaml") + "---\n" + &read(home.path(), "applied.yaml");
    let objects = Objects::parse(&text);
    let (secrets, root) = (home.path().join("secrets"), home.path().join("pod"));
    for certificate in objects.of_kind("Certificate") {
        let secret = secrets.join(certificate["spec"]["secretName"].as_str().expect("a name"));
        std::fs::create_dir(&secret).expect("created");
        for key in ["ca.crt", "tls.crt", "tls.key"] {
            std::fs::write(secret.join(key), "").expect("written");
        }
    }
    for pod in objects.pods().iter().filter(|pod| pod.is_holdfast()) {
        let container = pod.container();
        let values = items(&container["env"]).iter().map(|variable| &variable["value"]);
        let values = values.chain(items(&container["args"])).filter_map(Value::as_str);
        for path in values.filter_map(|value| Some(value.split_once("/etc/holdfast/")?.1)) {
            let (folder, key) = path.split_once('/').unwrap_or((path, ""));
            let volume = items(&pod.spec["volumes"]).iter().find(|volume| volume["name"] == folder);
            let secret = volume.and_then(|volume| volume["secret"]["secretName"].as_str()).expect(folder);
            assert!(secrets.join(secret).join(key).exists(), "{}: {secret} lacks {key}", pod.workload);
        }
    }

    let pods = objects.pods();
    let node = pods.iter().find(|pod| pod.workload == "StatefulSet/holdfast").expect("the nodes");
    let mut variables = environment(node, &root);
    let directory = variables.get_mut("HOLDFAST_SECRETS__DIRECTORY").expect("a directory of secrets");
    *directory = secrets.join("holdfast-secrets").display().to_string();
    let mut check = Command::new(env!("CARGO_BIN_EXE_holdfast"));
    check.args(["config", "check"]).arg(secrets.join("holdfast-center/center.toml"));
    let output = check.current_dir(&root).env_clear().envs(variables).output().expect("the binary runs");
    assert!(output.status.success(), "{output:?}");

    // The schema of cass-operator is not among the tools.
    let others = objects.0.iter().filter(|object| object["kind"] != "CassandraDatacenter");
    let found = validate(&tools, "1.30.0", &others.map(Value::to_string).collect::<Vec<_>>().join("\n---\n"));
    assert!(found.is_ok(), "{found:?}");
}

#[test]
fn the_datacenter_matches_the_values_and_the_settings_of_three_machines() {
    let parse = |text: &str| Objects::parse(text).0.remove(0);
    let datacenter = parse(CASSANDRA);
    let (name, spec) = (datacenter["metadata"]["name"].as_str().unwrap(), &datacenter["spec"]);
    let values = &parse(&read(&chart_dir(), "values-production.yaml"))["cassandra"];
    assert_eq!(values["datacenter"], name);
    assert_eq!(
        values["contactPoints"][0],
        format!("{}-{name}-service", spec["clusterName"].as_str().unwrap())
    );
    assert_eq!(values["secretName"], spec["users"][0]["secretName"]);

    let machines = include_str!("../../src/cli/admin/init/cluster/cassandra.yaml").replace('%', "");
    let by_operator = ["cluster_name", "partitioner", "snitch", "address", "seed_provider", "director"];
    let without_paths = |mut value: Value| {
        value.as_object_mut().into_iter().for_each(|table| table.retain(|key, _| !key.ends_with("store")));
        value
    };
    for (key, value) in parse(&machines).as_object().unwrap() {
        if !by_operator.iter().any(|part| key.contains(part)) {
            let ours = spec["config"]["cassandra-yaml"][key].clone();
            assert_eq!(without_paths(ours), without_paths(value.clone()), "{key}");
        }
    }
}
