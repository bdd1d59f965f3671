"""An expiring token and Kubernetes auth, with a real Vault, a real Prometheus and a mock TokenReview API."""

import base64
import json
import re
import time
import unittest
from pathlib import Path

from harness import CASSANDRA, Installation, Node, Vault, call, free_address
from launcher import MockServer, request, until

ALERT = "HoldfastEncryptionKeyFailing"
RULES = Path(__file__).parents[3] / "helm/holdfast/rules/alerts.yaml"
NAMESPACE, ACCOUNT, UID = "talk", "chat-holdfast-node", "6f1c2a90-5b1d-4c59-9d0e-0a7c3e8b2f41"


def is_failing(node):
    return b"\nholdfast_encryption_key_failing 1\n" in request(node.url("ops", "/metrics"))[1]


def start_prometheus(site, node):
    """Returns a function that tells whether the alert fires. The chart's rules wait 5 s instead of minutes."""
    address = free_address()
    (site.home / "alerts.yaml").write_text(re.sub(r"for: \d+m", "for: 5s", RULES.read_text()))
    config = {
        "global": {"scrape_interval": "1s", "evaluation_interval": "1s"},
        "rule_files": ["alerts.yaml"],
        "scrape_configs": [{"job_name": "chat", "static_configs": [{"targets": [node.addresses["ops"]]}]}],
    }
    (site.home / "prometheus.yml").write_text(json.dumps(config))
    flags = ["--config.file=prometheus.yml", "--storage.tsdb.path=tsdb", f"--web.listen-address={address}"]
    site.spawn("prometheus", ["prometheus", *flags])
    until("Prometheus", lambda: request(f"http://{address}/-/ready")[0] == 200, 60, 0.2)

    def fires():
        alerts = call(f"http://{address}/api/v1/alerts", None, None)["data"]["alerts"]
        return any(it["labels"]["alertname"] == ALERT and it["state"] == "firing" for it in alerts)

    return fires


class Kubernetes(MockServer):
    """Accepts only the token that it issued last. Vault leaves the signature to this API."""

    def __init__(self, site):
        self.token = None
        super().__init__(self.respond)
        site.enter_context(self)

    def respond(self, request):
        review = json.loads(request.body)
        is_review = request.path == "/apis/authentication.k8s.io/v1/tokenreviews"
        review["status"] = {"authenticated": False}
        if is_review and review["spec"]["token"] == self.token:
            user = {"username": f"system:serviceaccount:{NAMESPACE}:{ACCOUNT}", "uid": UID}
            review["status"] = {"authenticated": True, "user": user, "audiences": ["vault"]}
        return 201, review

    def issue(self):
        now = int(time.time())
        claims = {
            "iss": "https://kubernetes.default.svc",
            "sub": f"system:serviceaccount:{NAMESPACE}:{ACCOUNT}",
            "aud": ["vault"],
            "iat": now,
            "exp": now + 3600,
            "kubernetes.io": {"namespace": NAMESPACE, "serviceaccount": {"name": ACCOUNT, "uid": UID}},
        }
        parts = [json.dumps(part).encode() for part in ({"alg": "RS256"}, claims, time.time_ns())]
        self.token = ".".join(base64.urlsafe_b64encode(part).decode().rstrip("=") for part in parts)
        return self.token


class VaultAuth(unittest.TestCase):
    def setUp(self):
        self.site = self.enterContext(Installation(bool(CASSANDRA)))
        self.vault = Vault(self.site)
        self.site.key = self.vault.key("first") | {"HOLDFAST_ENCRYPTION__CHECK_INTERVAL": "1s"}

    def test_the_alert_fires_when_the_token_expires(self):
        site, vault, node = self.site, self.vault, Node(self.site)
        fires, lasting = start_prometheus(site, node), vault.token_file.read_text()
        issued = time.monotonic()
        token = vault.write("auth/token/create", policies=["chat"], ttl="1m")["auth"]["client_token"]
        vault.token_file.write_text(token)
        node.spawn().wait_for()
        until("the alert", fires, 120, 0.5)
        self.assertGreater(time.monotonic() - issued, 60)
        node.wait_for()
        self.assertIn("403 Forbidden", site.log("n1"))
        self.assertIn("refuse encryption_keys", site.run("doctor", 1))

        vault.token_file.write_text(lasting)
        until("the end of the alert", lambda: not fires(), 60, 0.5)
        site.run("doctor")

    def test_nodes_and_commands_sign_in_with_kubernetes_auth(self):
        site, vault, kubernetes = self.site, self.vault, Kubernetes(self.site)
        vault.write("sys/auth/kubernetes", type="kubernetes")
        config = {"kubernetes_host": kubernetes.url, "token_reviewer_jwt": kubernetes.issue()}
        vault.write("auth/kubernetes/config", disable_local_ca_jwt=True, **config)
        vault.token_file.write_text(kubernetes.issue())
        site.key["HOLDFAST_ENCRYPTION__VAULT__ROLE"] = "holdfast"
        node = Node(site).spawn().wait_for("invalid role name")
        vault.write(
            "auth/kubernetes/role/holdfast",
            audience="vault",
            token_policies="chat",
            token_ttl="5m",
            bound_service_account_namespaces=NAMESPACE,
            bound_service_account_names=ACCOUNT,
        )
        node.wait_for()
        site.run("doctor")

        rotated = kubernetes.issue()
        until("a failed check", lambda: is_failing(node), 60, 0.2)
        self.assertIn("cannot sign in with the role kubernetes/holdfast", site.run("doctor", 1))
        leases = f"{vault.url}/v1/sys/leases/lookup/auth/kubernetes/login?list=true"
        until("no token to remain", lambda: request(leases, None, "root")[0] == 404, 30, 0.2)
        vault.token_file.write_text(rotated)
        until("a successful check", lambda: not is_failing(node), 60, 0.2)
        self.assertNotIn(rotated, site.log("n1"))

        node.stop()
        self.assertIn("vault:transit/second:", site.run("store encryption add --vault-key second"))
        site.run("store restore")
        node.spawn().wait_for()
