//! A TCP relay to one Cassandra server, which a test can disconnect and restore.

use std::sync::Arc;

use tokio::io::copy_bidirectional;
use tokio::net::{TcpListener, TcpStream};
use tokio::sync::watch;

pub struct TcpRelay {
    /// Where the store connects.
    pub address: String,
    is_connected: Arc<watch::Sender<bool>>,
}

impl TcpRelay {
    /// Starts a disconnected relay, which closes every new connection.
    pub async fn disconnected(node: &str) -> Self {
        // Listen on the server's IP address: the driver discovers that address, but keeps the contact point's
        // port.
        let (host, _) = node.rsplit_once(':').expect("the address should be host:port");
        let listener = TcpListener::bind((host, 0)).await.expect("a free port on the node's address");
        let address = listener.local_addr().expect("the listener should be bound").to_string();
        let is_connected = Arc::new(watch::Sender::new(false));
        spawn(serve(listener, node.to_owned(), is_connected.clone()));
        Self { address, is_connected }
    }

    pub fn open_relay(&self) {
        self.is_connected.send_replace(true);
    }

    /// Closes current and future connections.
    pub fn cut(&self) {
        self.is_connected.send_replace(false);
    }
}

async fn serve(listener: TcpListener, node: String, is_connected: Arc<watch::Sender<bool>>) {
    while let Ok((client, _)) = listener.accept().await {
        let mut state = is_connected.subscribe();
        if !*state.borrow_and_update() {
            continue;
        }
        let node = node.clone();
        spawn(async move { relay(client, &node, state).await });
    }
}

async fn relay(mut client: TcpStream, node: &str, mut state: watch::Receiver<bool>) {
    let Ok(mut server) = TcpStream::connect(node).await else { return };
    tokio::select! {
        _ = copy_bidirectional(&mut client, &mut server) => {}
        _ = state.wait_for(|whole| !whole) => {}
    }
}

#[expect(clippy::disallowed_methods, reason = "the relay runs directly on the test's tokio runtime")]
fn spawn(task: impl Future<Output = ()> + Send + 'static) {
    tokio::spawn(task);
}
