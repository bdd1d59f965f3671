//! Relays frames between one client connection and its server connection, applying the rules.

use std::collections::BTreeMap;
use std::io;
use std::sync::Arc;

use parking_lot::Mutex;
use tokio::io::AsyncWriteExt;
use tokio::net::TcpStream;
use tokio::net::tcp::{OwnedReadHalf, OwnedWriteHalf};
use tokio::sync::mpsc::{self, UnboundedReceiver, UnboundedSender};
use tokio::task::JoinSet;

use super::Shared;
use super::body;
use super::fault;
use super::frame::{Frame, opcode};
use super::order;
use super::rules::Action;

/// A forwarded request, and the action to apply to its response.
struct InFlight {
    request: Frame,
    action: Action,
}

/// State shared by both directions.
struct Link {
    shared: Arc<Shared>,
    to_client: UnboundedSender<Frame>,
    to_server: UnboundedSender<Frame>,
    in_flight: Mutex<BTreeMap<i16, InFlight>>,
    /// Delayed and gated frames. Dropped with the connection.
    delayed_frames: Mutex<JoinSet<()>>,
}

/// Serves a client until it or the server hangs up, or a rule cuts the connection.
pub async fn serve(client: TcpStream, shared: Arc<Shared>) -> io::Result<()> {
    let server = TcpStream::connect(shared.server).await?;
    client.set_nodelay(true)?;
    server.set_nodelay(true)?;
    let (from_client, client) = client.into_split();
    let (from_server, server) = server.into_split();
    let (to_client, for_client) = mpsc::unbounded_channel();
    let (to_server, for_server) = mpsc::unbounded_channel();
    let in_flight = Mutex::default();
    let waiting = Mutex::default();
    let link = Arc::new(Link { shared, to_client, to_server, in_flight, delayed_frames: waiting });
    tokio::select! {
        ended = relay_requests(&link, from_client) => ended,
        ended = relay_responses(&link, from_server) => ended,
        ended = write(&link.shared, for_client, client) => ended,
        ended = write(&link.shared, for_server, server) => ended,
    }
}

async fn relay_requests(link: &Arc<Link>, mut from: OwnedReadHalf) -> io::Result<()> {
    while let Some(request) = read_frame(&link.shared, &mut from).await? {
        if request.opcode == opcode::STARTUP && body::asks_for_compression(&request) {
            send_frame(&link.to_client, fault::compression_error(&request));
            continue;
        }
        let action = link.shared.rules.lock().decide(&request);
        match action {
            Action::Fail(fault) => send_frame(&link.to_client, fault.error_response(&request)),
            Action::DropRequest => {}
            Action::Cut => return Ok(()),
            Action::DeliverLate(late, fault) => {
                if let Some(fault) = fault {
                    send_frame(&link.to_client, fault.error_response(&request));
                }
                late.hold(request);
            }
            Action::HoldUntilGate(mut gate) => {
                let held = Arc::clone(link);
                link.delayed_frames.lock().spawn(async move {
                    let _ = gate.wait_for(|open| *open).await;
                    held.forward(request, Action::CountOnly);
                });
            }
            Action::ConsistencyOne => link.forward(body::with_consistency_one(&request), Action::CountOnly),
            action => link.forward(request, action),
        }
    }
    Ok(())
}

async fn relay_responses(link: &Arc<Link>, mut from: OwnedReadHalf) -> io::Result<()> {
    while let Some(response) = read_frame(&link.shared, &mut from).await? {
        let response = if response.opcode == opcode::SUPPORTED {
            body::without_compression(&response)
        } else {
            response
        };
        let Some(in_flight) = link.in_flight.lock().remove(&response.stream) else {
            send_frame(&link.to_client, response);
            continue;
        };
        link.record_prepared(&in_flight.request, &response);
        match in_flight.action {
            Action::ForwardThenFail(fault) => {
                send_frame(&link.to_client, fault.error_response(&in_flight.request))
            }
            Action::DropResponse => {}
            Action::ForwardThenCut => return Ok(()),
            Action::DelayResponse(by) => {
                let to = link.to_client.clone();
                link.delayed_frames.lock().spawn(async move {
                    pause(by).await;
                    send_frame(&to, response);
                });
            }
            Action::Shuffle(shuffle) => {
                shuffle.push(&link.to_client, response);
                link.delayed_frames.lock().spawn(async move {
                    pause(order::BUFFER_TIMEOUT).await;
                    shuffle.flush();
                });
            }
            _ => send_frame(&link.to_client, response),
        }
    }
    Ok(())
}

impl Link {
    fn forward(&self, request: Frame, action: Action) {
        self.in_flight.lock().insert(request.stream, InFlight { request: request.clone(), action });
        send_frame(&self.to_server, request);
    }

    fn record_prepared(&self, request: &Frame, response: &Frame) {
        if let (opcode::PREPARE, Some(id)) = (request.opcode, body::prepared_id(response)) {
            let texts = body::statements(request).into_iter().filter_map(|runs| match runs {
                body::Statement::Text(text) => Some(text),
                body::Statement::Prepared(_) => None,
            });
            texts.for_each(|text| self.shared.rules.lock().record_prepared(id.clone(), &text));
        }
    }
}

/// Reads a frame, and waits while the proxy is frozen.
async fn read_frame(shared: &Shared, from: &mut OwnedReadHalf) -> io::Result<Option<Frame>> {
    shared.wait_until_thawed().await;
    let frame = Frame::read(from).await?;
    shared.wait_until_thawed().await;
    Ok(frame)
}

async fn write(
    shared: &Shared,
    mut frames: UnboundedReceiver<Frame>,
    mut to: OwnedWriteHalf,
) -> io::Result<()> {
    while let Some(frame) = frames.recv().await {
        shared.wait_until_thawed().await;
        to.write_all(&frame.to_bytes()).await?;
    }
    Ok(())
}

fn send_frame(to: &UnboundedSender<Frame>, frame: Frame) {
    // If the receiver is gone, the connection is already closing.
    let _ = to.send(frame);
}

#[expect(clippy::disallowed_methods, reason = "the proxy delays responses in real time")]
async fn pause(length: std::time::Duration) {
    tokio::time::sleep(length).await;
}
