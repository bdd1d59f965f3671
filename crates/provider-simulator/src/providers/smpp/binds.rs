//! The SMS center's connections. Deliveries go to each bind in turn.

use std::collections::{BTreeMap, HashMap, VecDeque};

use anyhow::{Context as _, bail, ensure};
use futures_util::{SinkExt as _, StreamExt as _};
use rusmpp::pdus::{BindTransceiverResp, DeliverSm, SubmitSm, SubmitSmResp};
use rusmpp::tokio_codec::CommandCodec;
use rusmpp::types::OctetString;
use rusmpp::values::{Npi, Ton};
use rusmpp::{Command, CommandId, CommandStatus, Pdu};
use tokio::net::{TcpListener, TcpStream};
use tokio::sync::{mpsc, oneshot};
use tokio_util::codec::Framed;

use super::{Delivery, NUMBER, PASSWORD, SYSTEM_ID, submission};
use crate::webhook::RESPONSE_TIMEOUT;
use crate::{Fault, Kind, Simulator, Webhook};

/// A delivery, and who waits for the status of its response.
type PendingDelivery = (DeliverSm, oneshot::Sender<CommandStatus>);

#[derive(Default)]
pub(crate) struct SmsCenter {
    pub url: String,
    binds: VecDeque<mpsc::UnboundedSender<PendingDelivery>>,
    unbind_count: usize,
    /// The texts of incomplete messages, by phone, reference and total, and then by number.
    pub(super) segments: HashMap<(u32, u8, u8), BTreeMap<u8, String>>,
}

impl SmsCenter {
    fn open_binds(&mut self) -> &mut VecDeque<mpsc::UnboundedSender<PendingDelivery>> {
        self.binds.retain(|bind| !bind.is_closed());
        &mut self.binds
    }
}

impl Simulator {
    /// The number of SMPP binds that are open, and the number that ended with `unbind`.
    pub fn smpp_bind_counts(&self) -> (usize, usize) {
        let center = &mut self.world().sms_center;
        (center.open_binds().len(), center.unbind_count)
    }

    /// Closes every SMPP connection without `unbind`.
    pub fn drop_smpp_binds(&self) {
        self.world().sms_center.binds.clear();
    }

    /// `None` without a bind or a response.
    pub(crate) async fn deliver_sm(&self, webhook: &Webhook) -> Option<u16> {
        let Ok(pdu) = deliver_sm(&webhook.body) else { return Some(400) };
        let bind = {
            let mut world = self.world();
            let binds = world.sms_center.open_binds();
            let bind = binds.pop_front()?;
            binds.push_back(bind.clone());
            bind
        };
        let (sender, response) = oneshot::channel();
        bind.send((pdu, sender)).ok()?;
        drop(bind);
        Some(match u32::from(tokio::time::timeout(RESPONSE_TIMEOUT, response).await.ok()?.ok()?) {
            0 => 200,
            0x65 => 400,
            _ => 503,
        })
    }
}

fn deliver_sm(body: &str) -> anyhow::Result<DeliverSm> {
    let delivery: Delivery = serde_json::from_str(body)?;
    let builder = DeliverSm::builder()
        .source_addr_ton(Ton::International)
        .source_addr_npi(Npi::Isdn)
        .source_addr(delivery.from.parse()?)
        .dest_addr_ton(Ton::International)
        .dest_addr_npi(Npi::Isdn)
        .destination_addr(NUMBER.parse()?)
        .esm_class(delivery.esm_class.into())
        .data_coding(delivery.data_coding.into())
        .short_message(OctetString::from_vec(delivery.message)?);
    Ok(builder.build())
}

/// Accepts connections until the runtime stops.
pub(crate) async fn serve(simulator: Simulator, listener: TcpListener) {
    while let Ok((socket, _)) = listener.accept().await {
        let _ = socket.set_nodelay(true);
        let frames = Framed::new(socket, CommandCodec::new());
        let connection = Connection { simulator: simulator.clone(), frames, pending: HashMap::new() };
        // An error ends only its connection.
        tokio::spawn(connection.run());
    }
}

struct Connection {
    simulator: Simulator,
    frames: Framed<TcpStream, CommandCodec>,
    pending: HashMap<u32, oneshot::Sender<CommandStatus>>,
}

impl Connection {
    async fn run(mut self) -> anyhow::Result<()> {
        self.bind().await?;
        let (sender, mut requests) = mpsc::unbounded_channel();
        self.simulator.world().sms_center.binds.push_back(sender);
        let mut sequence = 0;
        loop {
            tokio::select! {
                command = self.frames.next() => self.handle(command.context("closed")??).await?,
                request = requests.recv() => {
                    let (pdu, waiter) = request.context("the bind was dropped")?;
                    sequence += 1;
                    self.pending.insert(sequence, waiter);
                    self.send(CommandStatus::EsmeRok, sequence, pdu.into()).await?;
                }
            }
        }
    }

    async fn bind(&mut self) -> anyhow::Result<()> {
        let command = self.frames.next().await.context("closed")??;
        let Some(Pdu::BindTransceiver(bind)) = command.pdu() else { bail!("not a transceiver bind") };
        let is_valid = bind.system_id.as_str() == SYSTEM_ID && bind.password.as_str() == PASSWORD;
        if !is_valid {
            self.simulator.world().note_rejection(Kind::Smpp.name(), "bind: invalid credentials");
        }
        let status = if is_valid { CommandStatus::EsmeRok } else { CommandStatus::EsmeRinvpaswd };
        self.send(status, command.sequence_number, BindTransceiverResp::default().into()).await?;
        ensure!(is_valid, "invalid credentials");
        Ok(())
    }

    async fn handle(&mut self, command: Command) -> anyhow::Result<()> {
        let ok = CommandStatus::EsmeRok;
        let sequence = command.sequence_number;
        match (command.id(), command.pdu()) {
            (_, Some(Pdu::SubmitSm(submit))) => self.submit(sequence, submit).await,
            (CommandId::DeliverSmResp, _) => {
                let _ = self.pending.remove(&sequence).map(|waiter| waiter.send(command.status));
                Ok(())
            }
            (CommandId::EnquireLink, _) => self.send(ok, sequence, Pdu::EnquireLinkResp).await,
            (CommandId::Unbind, _) => {
                self.simulator.world().sms_center.unbind_count += 1;
                self.send(ok, sequence, Pdu::UnbindResp).await?;
                bail!("unbound")
            }
            (id, _) => {
                self.simulator.world().note_rejection(Kind::Smpp.name(), &format!("unexpected {id:?}"));
                self.send(CommandStatus::EsmeRinvcmdid, sequence, Pdu::GenericNack).await
            }
        }
    }

    async fn submit(&mut self, sequence: u32, submit: &SubmitSm) -> anyhow::Result<()> {
        let accepted = submission::accept(&mut self.simulator.world(), submit);
        let (id, receipt) = match accepted {
            Ok(accepted) => accepted,
            Err(status) => return self.send(status, sequence, SubmitSmResp::default().into()).await,
        };
        self.simulator.send_receipts(receipt.into_iter().collect());
        let fault =
            self.simulator.world().faults.first_occurring(Kind::Smpp, &[Fault::Disconnect, Fault::Timeout]);
        match fault {
            Some(Fault::Disconnect) => bail!("an injected disconnect"),
            Some(_) => Ok(()),
            None => {
                let response = SubmitSmResp::new(id.parse()?, Vec::new());
                self.send(CommandStatus::EsmeRok, sequence, response.into()).await
            }
        }
    }

    async fn send(&mut self, status: CommandStatus, sequence: u32, pdu: Pdu) -> anyhow::Result<()> {
        Ok(self.frames.send(Command::new(status, sequence, pdu)).await?)
    }
}
