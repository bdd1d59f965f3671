//! A test client of the staff API.

use serde_json::{Value, json};

use super::http::{HttpRequest, http_request};
use super::{Node, Socket};

pub const PASSWORD: &str = "holdfast-demo";
pub const PASSWORD_HASH: &str = "$argon2id$v=19$m=8,t=1,p=1$pF1/ItL+OoA$yDqIFb9PzcqPlvZhtw7vpw";

#[derive(Clone, Debug)]
pub struct Agent {
    base_url: String,
    pub token: String,
}

impl Agent {
    pub async fn sign_in(node: &Node, name: &str) -> Self {
        let body = json!({"agent": name, "password": PASSWORD, "device": "test"});
        let response = http_request("POST", &format!("{}/v1/sign-in", node.staff_url()))
            .json(&body)
            .send()
            .await
            .ok_json();
        Self { base_url: node.staff_url(), token: response["token"].as_str().expect("a token").to_owned() }
    }

    pub fn with_token(node: &Node, token: &str) -> Self {
        Self { base_url: node.staff_url(), token: token.to_owned() }
    }

    pub fn request(&self, method: &str, path: &str) -> HttpRequest {
        http_request(method, &format!("{}{path}", self.base_url)).bearer(&self.token)
    }

    pub async fn socket(&self) -> Option<Socket> {
        self.reconnect(0).await
    }

    /// Opens the socket as a reconnecting client. `watches` announces the number of `watch` frames that will
    /// follow.
    pub async fn reconnect(&self, watches: usize) -> Option<Socket> {
        Socket::open(&format!("{}/v1/agents/me/ws?watches={watches}", self.base_url), &self.token).await
    }

    /// Opens the socket, and sets the agent's state to ready.
    pub async fn go_ready(&self) -> Socket {
        let mut socket = self.socket().await.expect("a socket");
        assert!(socket.send(&json!({"op": "state", "state": "ready"})).await);
        socket.find(|frame| (frame["agent"]["state"] == "ready").then_some(())).await;
        socket
    }

    /// Waits for the offer of a session, accepts the offer, and returns the reservation's id.
    pub async fn accept(&self, socket: &mut Socket, session: &str) -> String {
        let offered = |frame: &Value| frame["offer"]["session"] == session;
        let reservation = socket
            .find(|frame| {
                offered(frame).then(|| frame["offer"]["reservation"].as_str().map(ToOwned::to_owned))
            })
            .await
            .expect("a reservation");
        assert!(socket.send(&json!({"op": "accept", "reservation": reservation, "session": session})).await);
        let assigned = |frame: &Value| frame["event"]["type"] == "assigned" && frame["session"] == session;
        socket.find(|frame| assigned(frame).then_some(())).await;
        reservation
    }

    /// Sends a message in a session, and returns the message's seq.
    pub async fn send_text(&self, socket: &mut Socket, session: &str, id: &str, text: &str) -> u64 {
        assert!(socket.send(&json!({"op": "send", "session": session, "id": id, "text": text})).await);
        socket.wait_ack(id).await
    }
}
