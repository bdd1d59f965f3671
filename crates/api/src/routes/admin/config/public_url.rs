//! Where the console tells websites to load the widget from.

use std::net::SocketAddr;

use axum::http::uri::Authority;
use axum::http::{HeaderMap, Uri, header};

use crate::policy::ApiState;
use crate::routes::RouteState;

/// The node's listeners, as its settings have them.
#[derive(Clone, Copy, Debug)]
pub struct Listeners {
    pub public_addr: SocketAddr,
    pub public_tls: bool,
    pub staff_port: u16,
}

impl Listeners {
    /// A listener on all addresses is at the host that the admin's browser used. If that request did not name
    /// the staff listener's port, it came through a proxy, and the public address is unknown.
    fn url(self, requested: Option<Authority>) -> Option<String> {
        let scheme = if self.public_tls { "https" } else { "http" };
        let port = Some(self.public_addr.port()).filter(|port| *port != 0)?;
        if !self.public_addr.ip().is_unspecified() {
            return Some(format!("{scheme}://{}", self.public_addr));
        }
        let direct = requested.filter(|authority| authority.port_u16() == Some(self.staff_port))?;
        Some(format!("{scheme}://{}:{port}", direct.host()))
    }
}

/// `messaging.public_url`, or else the URL of the public listener if it is known.
pub fn public_url(state: &ApiState, uri: &Uri, headers: &HeaderMap) -> Option<String> {
    if let Some(configured) = state.center().public_url() {
        return Some(configured.to_owned());
    }
    let host = || Authority::try_from(headers.get(header::HOST)?.as_bytes()).ok();
    RouteState::get_or_init(state).console.listeners.get()?.url(uri.authority().cloned().or_else(host))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_public_listener_is_named_only_if_its_address_is_known() {
        for (public, requested, expected) in [
            ("127.0.0.1:7080", "localhost:7081", Some("http://127.0.0.1:7080")),
            ("0.0.0.0:7080", "chat.example:7081", Some("http://chat.example:7080")),
            ("0.0.0.0:7080", "staff.example", None),
            ("127.0.0.1:0", "127.0.0.1:7081", None),
        ] {
            let listeners =
                Listeners { public_addr: public.parse().unwrap(), public_tls: false, staff_port: 7081 };
            assert_eq!(listeners.url(requested.parse().ok()).as_deref(), expected, "{public}, {requested}");
        }
    }
}
