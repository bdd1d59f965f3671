//! Each of the four listeners serves only its own routes.

use tokio::io::{AsyncReadExt as _, AsyncWriteExt as _};

use super::support::Node;
use super::support::http::http_request;
use super::support::node::API_KEY;

const PUBLIC_ROUTES: [(&str, &str); 3] =
    [("GET", "/chat"), ("GET", "/chat.js"), ("POST", "/v1/sessions/x/messages")];
const STAFF_ROUTES: [(&str, &str); 4] = [
    ("POST", "/v1/sign-in"),
    ("GET", "/v1/agents/me"),
    ("GET", "/v1/records"),
    ("POST", "/v1/offers/x/accept"),
];
const OPS_ROUTES: [(&str, &str); 9] = [
    ("GET", "/metrics"),
    ("GET", "/livez"),
    ("GET", "/readyz"),
    ("GET", "/v1/config"),
    ("GET", "/cluster"),
    ("GET", "/cluster.json"),
    ("POST", "/cluster/drain"),
    ("POST", "/v1/drill"),
    ("POST", "/v1/drill/verdicts"),
];

async fn served_routes(base: &str, routes: &[(&str, &str)]) -> Vec<String> {
    let mut found = Vec::new();
    for (method, path) in routes {
        let response = http_request(method, &format!("{base}{path}")).bearer(API_KEY).send().await;
        // Some paths exist on two listeners with different methods, so 405 also means that the route is
        // absent.
        let problem = response.content_type.starts_with("application/problem+json");
        let is_absent = problem
            && (response.status == 405 || response.status == 404 && response.error_code() == "not_found");
        if !is_absent {
            found.push(format!("{method} {path}: {}", response.status));
        }
    }
    found
}

#[tokio::test]
async fn no_listener_serves_the_routes_of_another() {
    let node = Node::start().await;
    let none: [String; 0] = [];
    for (base, others) in [
        (node.public_url(), [STAFF_ROUTES.as_slice(), OPS_ROUTES.as_slice()].concat()),
        (node.staff_url(), [&PUBLIC_ROUTES[..2], OPS_ROUTES.as_slice()].concat()),
        (node.ops_url(), [PUBLIC_ROUTES.as_slice(), STAFF_ROUTES.as_slice()].concat()),
    ] {
        assert_eq!(served_routes(&base, &others).await, none, "{base}");
    }
}

#[tokio::test]
async fn every_listener_serves_its_own_routes() {
    let node = Node::start().await;
    assert_eq!(served_routes(&node.public_url(), &PUBLIC_ROUTES[..2]).await.len(), 2);
    assert_eq!(served_routes(&node.staff_url(), &STAFF_ROUTES[..3]).await.len(), 3);
    assert_eq!(served_routes(&node.ops_url(), &OPS_ROUTES).await.len(), OPS_ROUTES.len());
}

#[tokio::test]
async fn the_peer_listener_speaks_no_http() {
    let node = Node::start().await;
    for (method, path) in PUBLIC_ROUTES.iter().chain(&STAFF_ROUTES).chain(&OPS_ROUTES) {
        // A node on the embedded store has no peer listener. In a cluster, that listener does not speak HTTP.
        let Ok(mut peer) = tokio::net::TcpStream::connect(&node.addresses().peer).await else { continue };
        let request = format!("{method} {path} HTTP/1.1\r\nhost: x\r\nx-padding: {}\r\n\r\n", "-".repeat(64));
        let _ = peer.write_all(request.as_bytes()).await;
        let mut response = Vec::new();
        let _ = peer.read_to_end(&mut response).await;
        assert!(response.len() <= 36 && !response.starts_with(b"HTTP"), "{method} {path}");
    }
}
