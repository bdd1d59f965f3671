//! Reserves TCP ports for tests that restart a server, start it late, or need a port that refuses connections.
//!
//! Linux may give a released port to any other test at once. A socket that is bound but does not listen
//! prevents that, and still lets a server with `SO_REUSEADDR` listen on the port. Holdfast, nginx and the
//! listeners of `std` and Tokio all set that option.

use std::io;
use std::net::{Ipv4Addr, SocketAddr};

use socket2::{Domain, Socket, Type};

/// A port that the system assigns to no other socket until this value is dropped.
#[derive(Debug)]
pub struct ReservedPort {
    address: SocketAddr,
    _socket: Socket,
}

impl ReservedPort {
    /// Reserves a free port on 127.0.0.1. Panics if there is none.
    pub fn loopback() -> Self {
        Self::at((Ipv4Addr::LOCALHOST, 0).into()).expect("a free loopback port")
    }

    /// Reserves an address; port 0 chooses a free port.
    pub fn at(address: SocketAddr) -> io::Result<Self> {
        let socket = Socket::new(Domain::for_address(address), Type::STREAM, None)?;
        socket.bind(&address.into())?;
        // Set after binding, so that a second reservation of the same address fails.
        socket.set_reuse_address(true)?;
        let address = socket.local_addr()?.as_socket().expect("an IP socket has an IP address");
        Ok(Self { address, _socket: socket })
    }

    /// The address for the server and its clients.
    pub fn address(&self) -> SocketAddr {
        self.address
    }
}

/// A loopback address that was free a moment ago, for a server that may not set `SO_REUSEADDR`.
pub fn free_address() -> SocketAddr {
    ReservedPort::loopback().address()
}

#[cfg(test)]
mod tests {
    use std::net::{TcpListener, TcpStream};

    use super::*;

    #[test]
    fn a_port_stays_reserved_and_refuses_connections_between_servers() {
        let port = ReservedPort::loopback();
        for _ in 0..2 {
            assert_eq!(ReservedPort::at(port.address()).unwrap_err().kind(), io::ErrorKind::AddrInUse);
            let refused = TcpStream::connect(port.address()).unwrap_err();
            assert_eq!(refused.kind(), io::ErrorKind::ConnectionRefused);
            let server = TcpListener::bind(port.address()).unwrap();
            let client = TcpStream::connect(port.address()).unwrap();
            assert_eq!(server.accept().unwrap().1, client.local_addr().unwrap());
        }
    }
}
