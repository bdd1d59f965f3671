//! The views of the inbox. Each shows the team inbox, or what the board, the workbins, the follow-ups or the
//! record list show to the same caller.

use std::cmp::Reverse;

use futures_util::future::{join_all, try_join_all};
use holdfast_api_types::errors::{Code, Problem};
use holdfast_base::types::{AgentId, Role, SessionId, Time, WorkbinId};
use holdfast_domain::agent::event::Stage;
use holdfast_domain::session::{Head, RecordState};
use holdfast_shard_api::overview::{SessionFilter, SessionOverview};
use holdfast_shard_api::parking::{ListFilter, Paging, UnitList};
use holdfast_shard_api::{RecordPage, RecordQuery};
use holdfast_store::contacts::Hasher;

use super::contacts::contact_id_of;
use super::contacts::errors::unavailable;
use super::conversation::own_summary;
use super::inbox_counts::team_queues;
use super::records::contact_links::records_of;
use super::{Caller, Permission, cursors};

const WORKBINS_PER_PAGE_MAX: usize = 256;

/// The most prioritized conversations with which a first page starts.
const PRIORITIZED_MAX: usize = 200;

/// A list of the inbox.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum InboxView {
    Mine,
    Waiting,
    Unattended,
    Open,
    Parked,
    FollowUp,
    All,
}

/// A conversation in the inbox.
pub struct InboxRow {
    pub head: Head,
    /// Absent if it is parked, dormant or closed.
    pub live: Option<SessionOverview>,
    /// Whether the caller may read it. Otherwise the head has no attributes, tags, language or excerpt.
    pub is_readable: bool,
}

impl InboxRow {
    /// Its priority in the inbox or while it waits for an offer, and the tag that raises it.
    pub(crate) fn priority(&self) -> (i32, Option<&str>) {
        if let Some(inbox) = &self.head.inbox {
            return inbox.urgency.as_ref().map_or((0, None), |it| (it.priority, it.top_tag.as_deref()));
        }
        let waiting = self.live.as_ref().filter(|line| line.waiting_since.is_some());
        waiting.map_or((0, None), |line| {
            (line.priority, line.priority_tag.as_deref().filter(|_| self.is_readable))
        })
    }

    pub(crate) fn customer_name(&self) -> Option<&str> {
        let names = [
            self.live.as_ref().and_then(|line| line.nick.as_ref()),
            self.head.parking.as_ref().filter(|it| it.is_paused()).map(|parking| &parking.customer_nick),
            self.head.follow_up.as_ref().filter(|_| self.is_readable).map(|listed| &listed.customer_nick),
            self.head.contact_attributes.get("name"),
            self.head.excerpt.as_ref().map(|excerpt| &excerpt.customer_nick),
        ];
        names.into_iter().flatten().map(String::as_str).find(|name| !name.is_empty())
    }
}

/// A page of a view.
#[derive(Default)]
pub struct InboxRows {
    pub rows: Vec<InboxRow>,
    pub cursor: Option<String>,
    /// Whether a node did not respond, or workbins were omitted.
    pub is_partial: bool,
}

impl From<RecordPage> for InboxRows {
    fn from(page: RecordPage) -> Self {
        let rows = page.heads.into_iter().map(|(_, head)| InboxRow { head, live: None, is_readable: true });
        Self { rows: rows.collect(), cursor: page.cursor, is_partial: false }
    }
}

impl Caller {
    /// The first page of a view, after its conversations with a positive priority. Later pages may repeat these.
    pub async fn inbox_page_by_priority(
        &self,
        view: InboxView,
        agent: Option<AgentId>,
        queue: Option<String>,
        limit: usize,
    ) -> Result<InboxRows, Problem> {
        let first = Paging { limit, cursor: None };
        let mut page = self.inbox_page(view, agent.clone(), queue.clone(), first).await?;
        if page.cursor.is_some() {
            let paging = Paging { limit: PRIORITIZED_MAX, cursor: None };
            let mut rows = match view {
                InboxView::Mine => {
                    self.agent_work_page(agent.or_else(|| self.rights().account().cloned()), paging).await?
                }
                InboxView::Waiting => self.waiting_page(queue, true, paging).await?,
                InboxView::Unattended => {
                    self.team_page(UnitList::Unattended, agent, queue, true, paging).await?
                }
                InboxView::Open => self.team_page(UnitList::Open, agent, queue, true, paging).await?,
                InboxView::Parked | InboxView::FollowUp | InboxView::All => InboxRows::default(),
            }
            .rows;
            rows.retain(|row| row.priority().0 > 0 && page.rows.iter().all(|it| it.head.id != row.head.id));
            page.rows.append(&mut rows);
        }
        // Each later page follows in the order of time, so a negative priority cannot move to the end.
        page.rows.sort_by_key(|row| Reverse(row.priority().0.max(0)));
        Ok(page)
    }

    /// A page of a view, optionally of one agent or queue.
    pub async fn inbox_page(
        &self,
        view: InboxView,
        agent: Option<AgentId>,
        queue: Option<String>,
        paging: Paging,
    ) -> Result<InboxRows, Problem> {
        let rights = self.rights();
        rights.require(Permission::ListRecords)?;
        let own = rights.limiting_agent(Permission::ListRecords)?.cloned();
        if own.is_some() && agent.is_some() && agent != own {
            return Err(Problem::field(Code::NotAllowed, "agent", "Agents can see only their own inbox."));
        }
        self.audit_list("inbox");
        let hasher = Hasher::new(&self.router.secret());
        let cursor = paging.cursor.map(|text| cursors::decrypt(&hasher, &text).ok_or_else(invalid_cursor));
        let paging = Paging { limit: paging.limit, cursor: cursor.transpose()? };
        let mut page = match view {
            InboxView::Mine => {
                self.agent_work_page(agent.or_else(|| rights.account().cloned()), paging).await
            }
            InboxView::Waiting => self.waiting_page(queue, false, paging).await,
            InboxView::Unattended => self.team_page(UnitList::Unattended, agent, queue, false, paging).await,
            InboxView::Open => self.team_page(UnitList::Open, agent, queue, false, paging).await,
            InboxView::Parked => self.parked_page(agent, paging).await,
            InboxView::FollowUp => {
                self.rights().require(Permission::FollowUp)?;
                Ok(self.router.follow_ups(self.principal.units.clone(), paging).await?.into())
            }
            InboxView::All => {
                let Paging { limit, cursor } = paging;
                let query = RecordQuery { agent: own.or(agent), limit, cursor, ..RecordQuery::default() };
                let page =
                    self.router.short_record_page(rights.principal(Permission::ListRecords), query).await?;
                Ok(self.with_live_state(page.into()).await)
            }
        }?;
        page.cursor =
            page.cursor.map(|it| cursors::encrypt(&hasher, &it).ok_or(Code::Internal)).transpose()?;
        Ok(page)
    }

    /// The other conversations in the team inbox that have this one's contact. Unlike the contact's history,
    /// they are open to the whole team.
    pub async fn inbox_of_contact(&self, session: SessionId, limit: usize) -> Result<InboxRows, Problem> {
        self.rights().require(Permission::ListInbox)?;
        self.session_permit(session).await?;
        self.audit_list("inbox");
        let contact = contact_id_of(&*self.router, session).await?;
        let states = vec![RecordState::New, RecordState::Open];
        let query = RecordQuery { states, limit, ..RecordQuery::default() };
        let mut heads = records_of(&*self.router, contact, &self.principal, &query).await?.heads;
        heads.retain(|(id, head)| *id != session && head.inbox.is_some());
        Ok(RecordPage { heads, ..RecordPage::default() }.into())
    }

    /// The current row of a conversation that the caller may read.
    pub async fn inbox_row(&self, session: SessionId) -> Result<InboxRow, Problem> {
        let head = self.session_permit(session).await?.summary.head;
        // A row has the nickname of the lists, which is not masked.
        if self.rights().is_bot() {
            return Err(Code::NotAllowed.into());
        }
        let page = RecordPage { heads: vec![(session, head)], ..RecordPage::default() };
        self.with_live_state(page.into()).await.rows.pop().ok_or_else(|| Code::NoSession.into())
    }

    async fn team_page(
        &self,
        list: UnitList,
        agent: Option<AgentId>,
        queue: Option<String>,
        is_prioritized: bool,
        paging: Paging,
    ) -> Result<InboxRows, Problem> {
        self.rights().require(Permission::ListInbox)?;
        let center = self.state.center();
        let is_default = list == UnitList::Unattended && agent.is_none() && queue.is_none();
        let team = team_queues(&center, &self.principal).filter(|_| is_default).map(<[String]>::to_vec);
        let selection = ListFilter {
            units: self.principal.units.clone(),
            queue,
            agent,
            team_queues: team,
            reader: None,
            is_prioritized,
        };
        Ok(self.router.unit_list(list, selection, paging).await?.into())
    }

    /// An agent's inbox work and workbin. The first page starts with all conversations that they hold.
    async fn agent_work_page(&self, agent: Option<AgentId>, paging: Paging) -> Result<InboxRows, Problem> {
        let center = self.state.center();
        let Some(agent) = agent.filter(|agent| center.agents.contains_key(agent)) else {
            return Ok(InboxRows::default());
        };
        let mut held: Vec<SessionId> = Vec::new();
        if paging.cursor.is_none() {
            let summary = self.router.agent_summary(agent.clone()).await?;
            held.extend(
                summary.reservations.values().filter(|it| it.stage == Stage::Engaged).map(|it| it.session),
            );
        }
        // The cursor of a workbin in another unit would reveal the number of its conversations.
        let may_open = center.agents.get(&agent).is_some_and(|found| self.may_open_personal(&agent, found));
        let workbin = may_open.then(|| WorkbinId::Agent(agent.clone()));
        let units = self.principal.units.clone();
        let is_colleague =
            center.agents.get(&agent).is_some_and(|it| it.units.iter().any(|unit| units.contains(unit)));
        let parked = if is_colleague {
            self.router.agent_list(agent, workbin, units, paging)
        } else {
            self.router.workbins(Vec::new(), units, paging)
        };
        let (heads, page) = tokio::join!(self.heads(held), parked);
        let mut heads = heads?;
        let page = page?;
        heads.retain(|(id, _)| page.heads.iter().all(|(parked, _)| parked != id));
        heads.sort_by_key(|(_, head)| head.started_at);
        heads.extend(page.heads);
        Ok(self
            .with_live_state(RecordPage { heads, cursor: page.cursor, ..RecordPage::default() }.into())
            .await)
    }

    /// An agent sees the queues from which they may pull.
    async fn waiting_page(
        &self,
        queue: Option<String>,
        is_prioritized: bool,
        paging: Paging,
    ) -> Result<InboxRows, Problem> {
        let center = self.state.center();
        let rights = self.rights();
        let units = self.principal.units.clone();
        let mut filter =
            SessionFilter { limit: paging.limit + 1, units, is_prioritized, ..SessionFilter::default() };
        (filter.after_time, filter.after_session) =
            paging.cursor.as_deref().map(parse_waiting_cursor).transpose()?.unzip();
        filter.queues.extend(queue);
        if let Some(agent) = rights.limiting_agent(Permission::SeeAgents)? {
            if filter.queues.is_empty() {
                filter
                    .queues
                    .extend(center.agents.get(agent).iter().flat_map(|it| it.served_queues()).cloned());
            }
            filter.queues.retain(|queue| center.allows_pull(agent, queue));
            if filter.queues.is_empty() {
                return Ok(InboxRows::default());
            }
        }
        let mut found = self.router.live_sessions(filter).await;
        let has_more = found.sessions.len() > paging.limit;
        found.sessions.truncate(paging.limit);
        let last = found.sessions.last().filter(|_| has_more);
        let cursor = last.and_then(|line| Some(format!("{}.{}", line.waiting_since?.0, line.id)));
        let sessions: Vec<SessionId> = found.sessions.iter().map(|line| line.id).collect();
        let mut rows = Vec::new();
        for (id, mut head) in self.heads(sessions).await? {
            let is_readable = rights.covers_record(Permission::ReadConversation, &head);
            if !is_readable {
                head.contact_attributes.clear();
                head.tags.clear();
                (head.excerpt, head.language) = (None, None);
            }
            let live = found.sessions.iter().find(|line| line.id == id).cloned();
            rows.push(InboxRow { head, live, is_readable });
        }
        Ok(InboxRows { rows, cursor, is_partial: !found.silent_shards.is_empty() })
    }

    async fn parked_page(&self, agent: Option<AgentId>, paging: Paging) -> Result<InboxRows, Problem> {
        let center = self.state.center();
        let rights = self.rights();
        let units = self.principal.units.clone();
        let reader = rights.limiting_agent(Permission::OpenWorkbins)?.cloned();
        // A few workbins are cheaper to merge than the unit's list is to filter.
        let has_many = reader.is_none()
            || center.workbins.len() >= WORKBINS_PER_PAGE_MAX
            || units.iter().any(|unit| center.unit_has_inbox(unit));
        if agent.is_none()
            && has_many
            && rights.may(Permission::ListInbox)
            && self.router.has_parked_lists().await?
        {
            let selection = ListFilter { units, reader, ..ListFilter::default() };
            return Ok(self.router.unit_list(UnitList::Parked, selection, paging).await?.into());
        }
        self.merged_workbins(agent.map(WorkbinId::Agent), paging).await
    }

    async fn merged_workbins(&self, only: Option<WorkbinId>, paging: Paging) -> Result<InboxRows, Problem> {
        let center = self.state.center();
        let mut workbins = self.orphaned_workbins().await?;
        let mut open = Vec::new();
        for (name, workbin) in &center.workbins {
            open.extend(self.may_open_group(&workbin.unit).then(|| WorkbinId::Group(name.clone())));
        }
        for (id, agent) in &center.agents {
            open.extend(self.may_open_personal(id, agent).then(|| WorkbinId::Agent(id.clone())));
        }
        workbins.retain(|orphan| !open.contains(orphan));
        workbins.extend_from_slice(&open);
        workbins.retain(|workbin| only.as_ref().is_none_or(|only| only == workbin));
        let is_partial = workbins.len() > WORKBINS_PER_PAGE_MAX;
        workbins.truncate(WORKBINS_PER_PAGE_MAX);
        let mut page = self.router.workbins(workbins, self.principal.units.clone(), paging).await?;
        // An agent who has moved to another unit keeps their workbin there to themselves.
        page.heads.retain(|(_, head)| {
            let workbin = head.parking.as_ref().and_then(|parking| parking.workbin.as_ref());
            workbin.is_some_and(|workbin| open.contains(workbin) || !center.has_workbin(workbin, &head.unit))
        });
        Ok(InboxRows { is_partial, ..InboxRows::from(page) })
    }

    /// The heads of those conversations that are in the caller's units.
    async fn heads(&self, sessions: Vec<SessionId>) -> Result<Vec<(SessionId, Head)>, Problem> {
        let reader = self.router.contacts();
        let reads: Vec<_> = sessions.into_iter().map(|session| reader.head(session)).collect();
        let heads = try_join_all(reads).await.map_err(unavailable)?.into_iter().flatten();
        Ok(heads
            .filter(|head| self.principal.units.contains(&head.unit))
            .map(|head| (head.id, head))
            .collect())
    }

    /// A head does not show who has the conversation, or whether it is waiting.
    async fn with_live_state(&self, mut page: InboxRows) -> InboxRows {
        let sessions: Vec<SessionId> = page
            .rows
            .iter()
            .filter(|row| row.head.state != RecordState::Closed && row.head.inbox.is_none())
            .map(|row| row.head.id)
            .collect();
        if sessions.is_empty() {
            return page;
        }
        let filter = SessionFilter { limit: sessions.len(), sessions, ..SessionFilter::default() };
        let found = self.router.live_sessions(filter).await;
        for row in &mut page.rows {
            row.live = found.sessions.iter().find(|line| line.id == row.head.id).cloned();
        }
        // A request to a node that does not respond would delay the whole page.
        if found.silent_shards.is_empty() {
            let reads: Vec<_> = page.rows.iter_mut().map(|row| self.fill_name(row)).collect();
            join_all(reads).await;
        }
        InboxRows { is_partial: !found.silent_shards.is_empty(), ..page }
    }

    /// Only the journal has the nickname if the conversation is not in memory, or its customer has left.
    async fn fill_name(&self, row: &mut InboxRow) {
        if row.head.state == RecordState::Closed || row.head.inbox.is_some() || row.customer_name().is_some()
        {
            return;
        }
        let Ok((summary, _)) = own_summary(&self.state, self, row.head.id).await else { return };
        let present = summary.parties.into_iter().find(|party| party.role == Role::Customer);
        let nick = present.map(|party| party.nick).or_else(|| Some(summary.recipient?.nick));
        row.head.contact_attributes.extend(nick.map(|nick| ("name".to_owned(), nick)));
    }
}

/// The start of a wait and its conversation, from a cursor of [`InboxView::Waiting`].
fn parse_waiting_cursor(cursor: &str) -> Result<(Time, SessionId), Problem> {
    let parsed =
        cursor.split_once('.').and_then(|(at, id)| Some((Time(at.parse().ok()?), SessionId::parse(id)?)));
    parsed.ok_or_else(invalid_cursor)
}

fn invalid_cursor() -> Problem {
    Problem::malformed("cursor", "`cursor` must be that of the previous page.")
}
