//! One established bind: matches responses with requests, answers the SMS center, checks the link, and unbinds.

use std::collections::HashMap;

use holdfast_channel_adapters::FailureReason;
use rusmpp::{CommandId, Pdu};
use tokio::sync::mpsc::UnboundedReceiver;
use tokio::time::{Instant, MissedTickBehavior, interval_at, timeout};
use tokio_util::sync::CancellationToken;

use super::frames::{self, BIND_SEQUENCE, Frame, FrameStream};
use super::lanes::Lanes;
use super::{Listener, Submission, Timing, Waiter, not_bound};
use crate::status;

const SEQUENCE_MAX: u32 = 0x7FFF_FFFF;
const CHECKS_PER_TIMEOUT: u32 = 10;

pub(super) struct Connection {
    frames: FrameStream,
    submissions: UnboundedReceiver<Submission>,
    timing: Timing,
    sequence: u32,
    /// Unanswered requests with their time, by sequence number. An `enquire_link` has no waiter.
    pending: HashMap<u32, (Instant, Option<Waiter>)>,
    enquired_at: Instant,
}

impl Connection {
    pub(super) fn new(
        frames: FrameStream,
        submissions: UnboundedReceiver<Submission>,
        timing: Timing,
    ) -> Self {
        let sequence = BIND_SEQUENCE;
        let pending = HashMap::new();
        let enquired_at = Instant::now();
        Self { frames, submissions, timing, sequence, pending, enquired_at }
    }

    /// Serves until the connection is lost, or returns `Ok` after a stop.
    pub(super) async fn serve(
        mut self,
        listener: &impl Listener,
        stop: &CancellationToken,
    ) -> Result<(), FailureReason> {
        let mut lanes = Lanes::new(listener);
        let result = self.exchange(&mut lanes, stop).await;
        self.submissions.close();
        while let Ok(unwritten) = self.submissions.try_recv() {
            let _ = unwritten.waiter.response.send(Err(not_bound()));
        }
        result?;
        // If either step fails, the SMS center delivers again whatever is unanswered.
        let _ = timeout(self.timing.unbind_timeout, self.finish(&mut lanes)).await;
        let _ = timeout(self.timing.unbind_timeout, self.unbind()).await;
        Ok(())
    }

    async fn exchange<L: Listener>(
        &mut self,
        lanes: &mut Lanes<'_, L>,
        stop: &CancellationToken,
    ) -> Result<(), FailureReason> {
        let period = self.timing.response_timeout / CHECKS_PER_TIMEOUT;
        let mut ticks = interval_at(Instant::now() + period, period);
        ticks.set_missed_tick_behavior(MissedTickBehavior::Delay);
        loop {
            tokio::select! {
                frame = self.frames.read() => {
                    let frame = frame?;
                    if let Some((sent, _)) = self.pending.get(&frame.sequence).filter(|_| frame.is_response()) {
                        lanes.confirm(*sent);
                    }
                    let rejection = self.handle(frame).await?.and_then(|delivery| lanes.push(delivery));
                    self.write(rejection.as_slice()).await?;
                }
                Some(responses) = lanes.next() => self.write(&responses).await?,
                Some(submission) = self.submissions.recv() => self.submit(submission).await?,
                _ = ticks.tick() => self.check_timers(lanes.awaits_confirmation()).await?,
                () = stop.cancelled() => return Ok(()),
            }
        }
    }

    /// Completes the requests in progress. New deliveries stay unanswered, so that they go to another bind.
    async fn finish<L: Listener>(&mut self, lanes: &mut Lanes<'_, L>) -> Result<(), FailureReason> {
        while !lanes.is_empty() || self.pending.values().any(|(_, waiter)| waiter.is_some()) {
            tokio::select! {
                frame = self.frames.read() => drop(self.handle(frame?).await?),
                Some(responses) = lanes.next() => self.write(&responses).await?,
            }
        }
        Ok(())
    }

    async fn unbind(&mut self) -> Result<(), FailureReason> {
        self.send_request(Frame::request(&Pdu::Unbind), None).await?;
        loop {
            let frame = self.frames.read().await?;
            if frame.command() == CommandId::UnbindResp {
                return Ok(());
            }
            self.handle(frame).await?;
        }
    }

    /// Handles a PDU, unless it is a delivery, which is returned.
    async fn handle(&mut self, frame: Frame) -> Result<Option<Frame>, FailureReason> {
        match frame.command() {
            _ if frame.is_response() => {
                if let Some((_, Some(waiter))) = self.pending.remove(&frame.sequence) {
                    let _ = waiter.response.send(Ok(frame));
                }
            }
            CommandId::DeliverSm | CommandId::DataSm => return Ok(Some(frame)),
            CommandId::EnquireLink => self.write(&[frame.response(status::OK)]).await?,
            CommandId::Unbind => {
                self.write(&[frame.response(status::OK)]).await?;
                return Err(frames::unreachable_error("The SMS center ended the bind."));
            }
            // It has no response.
            CommandId::AlertNotification => {}
            _ => self.write(&[frame.nack()]).await?,
        }
        Ok(None)
    }

    async fn submit(&mut self, Submission { frame, waiter }: Submission) -> Result<(), FailureReason> {
        if waiter.response.is_closed() { Ok(()) } else { self.send_request(frame, Some(waiter)).await }
    }

    /// The response to an `enquire_link` also confirms that our earlier responses have arrived.
    async fn check_timers(&mut self, awaits_confirmation: bool) -> Result<(), FailureReason> {
        let limit = self.timing.response_timeout;
        if self.pending.values().any(|(sent, waiter)| waiter.is_none() && sent.elapsed() >= limit) {
            return Err(frames::timeout_error());
        }
        let before = self.pending.len();
        self.pending.retain(|_, (sent, waiter)| waiter.is_none() || sent.elapsed() < limit);
        // An unanswered submission suggests a dead connection, which would make every retry unknown too.
        let is_suspect = self.pending.len() < before;
        let needs_probe = awaits_confirmation && self.pending.values().all(|(_, waiter)| waiter.is_some());
        if is_suspect || needs_probe || self.enquired_at.elapsed() >= self.timing.enquire_interval {
            self.enquired_at = Instant::now();
            self.send_request(Frame::request(&Pdu::EnquireLink), None).await?;
        }
        Ok(())
    }

    async fn send_request(&mut self, mut frame: Frame, waiter: Option<Waiter>) -> Result<(), FailureReason> {
        self.sequence = self.sequence % SEQUENCE_MAX + 1;
        frame.sequence = self.sequence;
        self.pending.insert(self.sequence, (Instant::now(), waiter));
        self.write(&[frame]).await
    }

    async fn write(&mut self, frames: &[Frame]) -> Result<(), FailureReason> {
        for frame in frames {
            timeout(self.timing.response_timeout, self.frames.write(frame))
                .await
                .map_err(|_| frames::timeout_error())??;
        }
        Ok(())
    }
}
