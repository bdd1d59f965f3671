//! A node with real shards, and a job whose ports a test can observe and break.

use std::collections::BTreeSet;
use std::future::ready;
use std::sync::Arc;
use std::sync::atomic::Ordering::SeqCst;
use std::sync::atomic::{AtomicBool, AtomicUsize};
use std::time::Duration;

use futures_util::FutureExt;
use futures_util::future::{AbortHandle, abortable};
use holdfast_base::types::{ContactId, JournalId, MessageId, PartyId, SessionId, Time};
use holdfast_domain::contact::{Change, ChangeRequest};
use holdfast_domain::session::event::{Actor, SessionInit};
use holdfast_domain::session::input::{Act, ActRequest};
use holdfast_privacy::api::{Erasure, ErasureStatus, NewErasure, NewLegalHold, PlacedHold, RetentionPass};
use holdfast_privacy::certificate::{self, CertificatePayload};
use holdfast_privacy::{EmailSelector, JobEvent, JobPorts, Privacy, PrivacyJob, Requester};
use holdfast_runtime::Runtime;
use holdfast_runtime::paused::PausedClock;
use holdfast_shard::{Shards, start};
use holdfast_shard_api::background::erasure::{ErasurePorts, FileDeleter, IndexPurger};
use holdfast_shard_api::background::{Lease, MaintenanceJob};
use holdfast_shard_api::{BoxFuture, Principal, StaffRouter};
use holdfast_store::reading::{self, EndProof};
use holdfast_store::rows::Table;
use holdfast_store::rows::doubles::MemoryRows;
use parking_lot::Mutex;

/// 2026-03-04 at 12:00 UTC.
pub const START_TIME: Time = Time(1_772_625_600_000);
pub const HOUR_MS: u64 = 3_600_000;
pub const DAY_MS: u64 = 24 * HOUR_MS;

/// A configuration with further keys for the service `support` and for `[privacy]`.
pub fn center_toml(support: &str, privacy: &str) -> String {
    let hash = "$argon2id$v=19$m=19456,t=2,p=1$AAAAAAAAAAAAAAAAAAAAAA$AAAAAAAAAAAAAAAAAAAAAA";
    let service = "unit = 'demo'\nqueue = 'support'\ntimers = { absent_after = '1d', leave_after = '2d' }";
    format!(
        "[unit.demo]\ntitle = 'Demo'\n[queue.support]\nunit = 'demo'\n\
         [agent.ann]\nnick = 'Ann'\nunits = ['demo']\nroles = ['agent']\npassword_hash = '{hash}'\n\
         [privacy]\n{privacy}\n[service.sales]\n{service}\n[service.support]\n{service}\n{support}\n"
    )
}

/// The statistics, the audit log, the file store and the search index.
#[derive(Default)]
pub struct FakePorts {
    /// Journals whose statistics cannot be stored.
    pub stuck_journals: Mutex<BTreeSet<JournalId>>,
    pub finalized: Mutex<BTreeSet<JournalId>>,
    pub events: Mutex<Vec<JobEvent>>,
    pub audit_cutoff: Mutex<Option<Time>>,
    pub purges: AtomicUsize,
    /// The job finalizes statistics once for each batch.
    pub batch_count: AtomicUsize,
}

impl JobPorts for FakePorts {
    fn finalize_statistics(&self, journals: Vec<JournalId>) -> BoxFuture<BTreeSet<JournalId>> {
        self.batch_count.fetch_add(1, SeqCst);
        let done = &BTreeSet::from_iter(journals) - &self.stuck_journals.lock();
        self.finalized.lock().extend(done.clone());
        Box::pin(ready(done))
    }

    fn delete_emails(&self, _: EmailSelector) -> BoxFuture<Result<(), String>> {
        Box::pin(ready(Ok(())))
    }

    fn audit(&self, event: JobEvent) -> BoxFuture<Result<(), String>> {
        self.events.lock().push(event);
        Box::pin(ready(Ok(())))
    }

    fn expire_audit(&self, before: Time) -> BoxFuture<Result<(), String>> {
        *self.audit_cutoff.lock() = Some(before);
        Box::pin(ready(Ok(())))
    }
}

impl FileDeleter for FakePorts {
    fn delete(&self, _: SessionId, _: u128) -> BoxFuture<bool> {
        Box::pin(ready(true))
    }
}

impl IndexPurger for FakePorts {
    fn purge(&self) -> BoxFuture<()> {
        self.purges.fetch_add(1, SeqCst);
        Box::pin(ready(()))
    }
}

#[derive(Default)]
struct TestLease {
    is_fenced: AtomicBool,
}

impl Lease for TestLease {
    fn stamp(&self) -> BoxFuture<i64> {
        unreachable!("the job writes only by compare-and-set")
    }

    fn confirm(&self) -> BoxFuture<()> {
        if self.is_fenced.load(SeqCst) { Box::pin(std::future::pending()) } else { Box::pin(ready(())) }
    }
}

/// A running job, which ends when this is dropped.
pub struct RunningJob(Arc<TestLease>, AbortHandle);

impl RunningJob {
    /// The job goes on as on an evicted node.
    pub fn fence(&self) {
        self.0.is_fenced.store(true, SeqCst);
    }
}

impl Drop for RunningJob {
    fn drop(&mut self) {
        self.1.abort();
    }
}

pub struct World {
    pub clock: Arc<PausedClock>,
    pub store: Arc<MemoryRows>,
    pub router: Arc<dyn StaffRouter>,
    pub privacy: Privacy,
    pub ports: Arc<FakePorts>,
    shards: Shards,
}

impl World {
    pub async fn new() -> Self {
        Self::on(PausedClock::starting_at(START_TIME), Arc::default()).await
    }

    pub async fn on(clock: Arc<PausedClock>, store: Arc<MemoryRows>) -> Self {
        let shards = start(clock.clone(), store.clone(), 1).await.unwrap();
        let ports = Arc::<FakePorts>::default();
        let router: Arc<dyn StaffRouter> = shards.router.clone();
        router.set_erasure_ports(ErasurePorts {
            node_name: "one".into(),
            files: ports.clone(),
            index: ports.clone(),
        });
        if router.center().version == 0 {
            router.apply_center(0, center_toml("", "")).await.unwrap();
        }
        let is_linked =
            async || router.contacts().backfill().await.unwrap().is_some_and(|row| row.is_finished);
        clock.wait_until("the contact backfill", is_linked).await;
        let privacy = Privacy::new(router.journals(), &router.secret());
        Self { clock, store, router, privacy, ports, shards }
    }

    pub async fn stop(self) {
        self.shards.stop(Duration::from_secs(5)).await;
    }

    pub fn start_job(&self) -> RunningJob {
        self.start_job_with(self.privacy.clone())
    }

    pub fn start_job_with(&self, privacy: Privacy) -> RunningJob {
        let job = PrivacyJob::new(privacy, self.router.eraser(), self.ports.clone());
        let lease = Arc::<TestLease>::default();
        let (task, abort) = abortable(job.run(lease.clone()));
        self.clock.spawn(Box::pin(task.map(drop)));
        RunningJob(lease, abort)
    }

    pub async fn configure(&self, text: String) {
        self.router.apply_center(self.router.center().version, text).await.unwrap();
    }

    pub async fn wait_secs(&self, seconds: u64) {
        self.clock.sleep(Duration::from_secs(seconds)).await;
    }

    fn unique_id(&self) -> String {
        self.clock.random().to_string()
    }

    async fn act(&self, session: SessionId, act: Act) {
        let by = Actor::Party(PartyId(1));
        let principal = Principal {
            by: by.clone(),
            roles: Vec::new(),
            units: vec!["demo".into()],
            is_in_background: false,
        };
        self.router
            .act(principal, session, ActRequest { by, id: MessageId(self.unique_id()), known_seq: None, act })
            .await
            .unwrap();
    }

    /// An open conversation of `NAME@example.com`, linked to its contact.
    pub async fn open_chat(&self, service: &str, name: &str) -> SessionId {
        let session = SessionId(self.clock.random().to_be_bytes());
        self.create(session, service, name).await;
        session
    }

    pub async fn create(&self, session: SessionId, service: &str, name: &str) {
        let init = SessionInit {
            service: service.into(),
            unit: "demo".into(),
            config_version: self.router.center().version,
            contact_attributes: [("email".to_owned(), format!("{name}@example.com"))].into(),
            signed_subject: None,
            creator: Actor::Party(PartyId(1)),
            data: Default::default(),
            reopened: None,
            channel: None,
            has_excerpt: false,
        };
        let text = Some(format!("secret of {name}"));
        self.act(
            session,
            Act::Create { init: Box::new(init), customer_nick: Some("Cleo".into()), first_message: text },
        )
        .await;
        let is_linked = async || self.router.contacts().head_and_link(session).await.unwrap();
        self.clock.wait_until("the link", async || matches!(is_linked().await, (Some(_), Some(_)))).await;
    }

    pub async fn archived_chat(&self, service: &str, name: &str) -> SessionId {
        let session = self.open_chat(service, name).await;
        self.act(session, Act::Close).await;
        self.clock
            .wait_until("the record", async || self.proof(JournalId::Session(session)).await.is_some())
            .await;
        session
    }

    pub async fn proof(&self, journal: JournalId) -> Option<EndProof> {
        reading::end_proof(&*self.store, &journal).await.unwrap()
    }

    /// Whether each conversation has a marker.
    pub async fn are_erased<const N: usize>(&self, sessions: [SessionId; N]) -> [bool; N] {
        let mut erased = [false; N];
        for (is_erased, session) in erased.iter_mut().zip(sessions) {
            *is_erased = matches!(self.proof(JournalId::Session(session)).await, Some(EndProof::Erased(_)));
        }
        erased
    }

    pub fn contains_text(&self, text: &str) -> bool {
        let contains = |bytes: &[u8]| bytes.windows(text.len()).any(|window| window == text.as_bytes());
        let mut rows = Table::ALL.into_iter().flat_map(|table| self.store.table(table));
        rows.any(|((partition, _), (_, value))| contains(&partition) || contains(&value))
    }

    pub async fn contact_of(&self, session: SessionId) -> ContactId {
        self.router.contacts().resolved_link(session).await.unwrap().unwrap().contact
    }

    pub async fn has_contact(&self, contact: ContactId) -> bool {
        self.router.contacts().stored_contact(contact).await.unwrap().is_some()
    }

    pub async fn change_contact(&self, change: Change) {
        let request = ChangeRequest { author: "agent:ann".into(), id: MessageId(self.unique_id()), change };
        self.router.change_contact(request).await.unwrap();
    }

    pub async fn merge(&self, contact: ContactId, from: ContactId) {
        self.change_contact(Change::Merge { contact, from, chosen_attributes: Default::default() }).await;
    }

    pub async fn hold(&self, hold: NewLegalHold) -> PlacedHold {
        self.privacy.place_hold(by(&self.unique_id()), &hold).await.unwrap()
    }

    /// Confirms the preview's count, and returns the request's id.
    pub async fn request_erasure(&self, new: NewErasure) -> String {
        let confirmed_count = Some(self.privacy.preview(&new).await.unwrap().count);
        self.privacy
            .request_erasure(by(&self.unique_id()), &NewErasure { confirmed_count, ..new })
            .await
            .unwrap()
            .id
    }

    pub async fn erasure(&self, id: &str) -> Erasure {
        self.privacy.erasure(id).await.unwrap()
    }

    pub async fn wait_for_status(&self, id: &str, status: ErasureStatus) -> Erasure {
        let deadline = self.clock.now().plus(300_000);
        loop {
            let erasure = self.erasure(id).await;
            if erasure.status == status {
                return erasure;
            }
            assert!(self.clock.now() < deadline, "timed out waiting for {status:?}: {erasure:?}");
            self.clock.sleep(Duration::from_millis(250)).await;
        }
    }

    pub async fn certificate_payload(&self, id: &str) -> CertificatePayload {
        let signed = self.privacy.certificate(id).await.unwrap().certificate;
        certificate::verify(&signed, &self.privacy.public_key().pem).unwrap()
    }

    /// Waits until no pass is requested, and returns the last one.
    pub async fn finished_pass(&self) -> RetentionPass {
        self.clock
            .wait_until("the pass", async || !self.privacy.retention_status().await.unwrap().pass_requested)
            .await;
        self.privacy.retention_status().await.unwrap().pass.unwrap()
    }

    pub async fn run_pass(&self) -> RetentionPass {
        self.privacy.request_pass().await.unwrap();
        self.finished_pass().await
    }
}

pub const fn by(key: &str) -> Requester<'_> {
    Requester { name: "agent:sue", idempotency_key: key }
}

pub fn session_hold(session: SessionId) -> NewLegalHold {
    NewLegalHold { session: Some(session.to_string()), reference: "LIT-1".into(), ..Default::default() }
}

pub fn contact_hold(contact: ContactId) -> NewLegalHold {
    NewLegalHold { contact_id: Some(contact.to_string()), reference: "LIT-2".into(), ..Default::default() }
}

pub fn service_hold(service: &str) -> NewLegalHold {
    NewLegalHold { service: Some(service.into()), reference: "LIT-3".into(), ..Default::default() }
}

pub fn session_erasure(session: SessionId) -> NewErasure {
    NewErasure { session: Some(session.to_string()), reference: Some("DSR-1".into()), ..Default::default() }
}

pub fn contact_erasure(contact: ContactId) -> NewErasure {
    NewErasure {
        contact_id: Some(contact.to_string()),
        reference: Some("DSR-2".into()),
        ..Default::default()
    }
}
