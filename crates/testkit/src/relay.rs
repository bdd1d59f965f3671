//! A TCP relay that records what an eavesdropper on the network would see.

use std::io::{self, Read as _, Write as _};
use std::net::{Shutdown, SocketAddr, TcpListener, TcpStream};
use std::sync::{Arc, Mutex, OnceLock};

/// The bytes of each direction of each connection.
type Recording = Mutex<Vec<Vec<u8>>>;

/// Listens on a loopback port until the process ends.
pub struct Relay {
    address: SocketAddr,
    target: Arc<OnceLock<String>>,
    recording: Arc<Recording>,
}

impl Relay {
    /// Starts listening. Connections wait for [`Self::forward_to`].
    pub fn start() -> io::Result<Self> {
        let listener = TcpListener::bind("127.0.0.1:0")?;
        let relay =
            Self { address: listener.local_addr()?, target: Arc::default(), recording: Arc::default() };
        let (target, recording) = (relay.target.clone(), relay.recording.clone());
        std::thread::Builder::new().spawn(move || {
            for client in listener.incoming().flatten() {
                // If the target is down, the client's connection closes.
                let _ = connect(client, target.wait(), &recording);
            }
        })?;
        Ok(relay)
    }

    /// Where clients connect.
    pub fn address(&self) -> SocketAddr {
        self.address
    }

    /// Sets the server's `host:port`, once.
    pub fn forward_to(&self, target: &str) {
        self.target.get_or_init(|| target.to_owned());
    }

    /// Whether the text passed in either direction.
    pub fn saw(&self, text: &str) -> bool {
        let streams = self.recording.lock().expect("no relay thread panics");
        streams.iter().any(|bytes| bytes.windows(text.len()).any(|window| window == text.as_bytes()))
    }
}

fn connect(client: TcpStream, target: &str, recording: &Arc<Recording>) -> io::Result<()> {
    let server = TcpStream::connect(target)?;
    for (from, to) in [(client.try_clone()?, server.try_clone()?), (server, client)] {
        let recording = recording.clone();
        to.set_nodelay(true)?;
        std::thread::Builder::new().spawn(move || copy(from, to, &recording))?;
    }
    Ok(())
}

fn copy(mut from: TcpStream, mut to: TcpStream, recording: &Recording) {
    let streams = || recording.lock().expect("no relay thread panics");
    let index = {
        let mut streams = streams();
        streams.push(Vec::new());
        streams.len() - 1
    };
    let mut buffer = [0; 4096];
    while let Ok(count @ 1..) = from.read(&mut buffer) {
        streams()[index].extend_from_slice(&buffer[..count]);
        if to.write_all(&buffer[..count]).is_err() {
            break;
        }
    }
    let _ = to.shutdown(Shutdown::Both);
}
