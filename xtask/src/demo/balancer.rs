//! A TCP load balancer for the cluster demo. Like a real one, it learns of faults only from health checks.

use std::io::{self, ErrorKind, Read as _, Write as _};
use std::net::{Shutdown, SocketAddr, TcpListener, TcpStream};
use std::sync::atomic::{AtomicBool, Ordering::Relaxed};
use std::thread::scope;
use std::time::Duration;

use holdfast_testkit::cluster::plan::NodeSlot;
use holdfast_testkit::http::{Client, Timeouts};
use holdfast_testkit::wait::pause;

const CHECK_EVERY: Duration = Duration::from_millis(200);

/// A node and the result of its last health check.
pub struct Backend {
    pub slot: NodeSlot,
    is_ready: AtomicBool,
}

impl Backend {
    pub fn new(slot: NodeSlot) -> Self {
        Self { slot, is_ready: AtomicBool::new(true) }
    }

    /// Whether it gets connections.
    pub fn is_ready(&self) -> bool {
        self.is_ready.load(Relaxed)
    }

    /// Checks its health until the process ends.
    pub fn poll_health(&self) {
        let client = Client::with_timeouts(self.slot.ops(), Timeouts::seconds(1, 1));
        loop {
            let response = client.send("GET", "/readyz", None, None);
            self.is_ready.store(response.is_ok_and(|response| response.status == 200), Relaxed);
            pause(CHECK_EVERY);
        }
    }

    /// Copies one direction until it ends or the node is unhealthy, and then closes both.
    fn relay(&self, from: &TcpStream, to: &TcpStream) {
        // Connections are expected to break here, and clients reconnect.
        let _ = self.copy(from, to);
        let _ = (from.shutdown(Shutdown::Both), to.shutdown(Shutdown::Both));
    }

    fn copy(&self, mut from: &TcpStream, mut to: &TcpStream) -> io::Result<()> {
        from.set_read_timeout(Some(CHECK_EVERY))?;
        to.set_nodelay(true)?;
        let mut buffer = [0; 16 << 10];
        while self.is_ready() {
            match from.read(&mut buffer) {
                Ok(0) => break,
                Ok(length) => to.write_all(&buffer[..length])?,
                Err(error) if matches!(error.kind(), ErrorKind::WouldBlock | ErrorKind::Interrupted) => {}
                Err(error) => return Err(error),
            }
        }
        Ok(())
    }
}

/// Gives connections to the ready nodes in turn, until the process ends.
pub fn serve(listener: &TcpListener, backends: &[Backend], address: fn(NodeSlot) -> SocketAddr) {
    scope(|threads| {
        for (turn, client) in listener.incoming().flatten().enumerate() {
            threads.spawn(move || forward(&client, backends, turn, address));
        }
    });
}

fn forward(client: &TcpStream, backends: &[Backend], turn: usize, address: fn(NodeSlot) -> SocketAddr) {
    let order = backends.iter().cycle().skip(turn % backends.len()).take(backends.len());
    for backend in order.filter(|backend| backend.is_ready()) {
        let Ok(node) = TcpStream::connect_timeout(&address(backend.slot), CHECK_EVERY) else { continue };
        scope(|threads| {
            threads.spawn(|| backend.relay(client, &node));
            backend.relay(&node, client);
        });
        return;
    }
}
