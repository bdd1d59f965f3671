//! Permits for reports and their datasets.

pub(crate) mod errors;
pub(super) mod record;

use std::collections::BTreeSet;
use std::sync::Arc;

use holdfast_api_types::errors::{Code, Problem};
use holdfast_audit::Outcome;
use holdfast_base::types::{AgentId, SessionId};
use holdfast_config::center::flow::survey::COMMENT_KEY;
use holdfast_domain::session::Head;
use holdfast_statistics::export::{Dataset, DatasetReader};
use holdfast_statistics::progress::{self, Status};
use holdfast_statistics::query::{self, ContributionPage, Cursor, DrillDown, Report, Selection};
use holdfast_statistics::reports::Dimension;
use holdfast_statistics::reports::local::{Period, Step};
use holdfast_store::rows::Rows;

use self::errors::{query_problem, unavailable};
use super::conversation::own_summary;
use super::records::contact_links::apply_link;
use super::{Caller, Permission};

/// The figures that a caller may read.
pub struct ReportPermit {
    caller: Caller,
    rows: Arc<dyn Rows>,
}

/// The record behind a contribution to a figure.
pub enum Contributor {
    Erased,
    Hidden,
    /// With its contact, and the stamp of that link.
    Visible(Box<Head>, Option<u128>),
}

impl Caller {
    /// The permit to read reports.
    pub fn report_permit(&self) -> Result<ReportPermit, Problem> {
        self.rights().require(Permission::ReadReports)?;
        Ok(ReportPermit { caller: self.clone(), rows: self.router.journals().rows() })
    }

    /// The units of a report or export: those that are named, or else all of the caller's.
    pub fn report_units(
        &self,
        permission: Permission,
        named: BTreeSet<String>,
    ) -> Result<BTreeSet<String>, Problem> {
        let rights = self.rights();
        rights.require(permission)?;
        if !named.iter().all(|unit| rights.covers(permission, unit, true)) {
            return Err(Problem::field(Code::NotAllowed, "unit", "`unit` must be one of your units"));
        }
        Ok(if named.is_empty() { self.principal.units.iter().cloned().collect() } else { named })
    }

    /// Exports a dataset within the caller's scope.
    pub fn dataset(
        &self,
        dataset: Dataset,
        period: Period,
        units: BTreeSet<String>,
    ) -> Result<DatasetReader, Problem> {
        let units = self.report_units(Permission::ExportReports, units)?;
        Ok(DatasetReader::new(self.router.journals().rows(), dataset, period, Some(units)))
    }
}

impl ReportPermit {
    /// Limits a selection to the caller's scope, and rejects one that asks for more.
    pub(super) fn narrowed(&self, mut selection: Selection) -> Result<Selection, Problem> {
        if let Some(AgentId(own)) = self.caller.rights().limiting_agent(Permission::ReadReports)? {
            let named =
                selection.filters.insert(Dimension::Agent, BTreeSet::from([own.clone()])).unwrap_or_default();
            let listed = selection.group_ids.iter().filter(|_| selection.group_by == Some(Dimension::Agent));
            if named.iter().chain(listed).any(|name| name != own) {
                return Err(Problem::field(
                    Code::NotAllowed,
                    "agent",
                    "Agents can see only their own figures.",
                ));
            }
        }
        selection.units = self.caller.report_units(Permission::ReadReports, selection.units)?;
        Ok(selection)
    }

    /// How current the statistics are.
    pub async fn status(&self) -> Result<Status, Problem> {
        progress::status(&*self.rows).await.map_err(unavailable)
    }

    /// Whether the store holds sample data.
    pub async fn is_sample(&self) -> Result<bool, Problem> {
        holdfast_sample_data::has_sample_data(&*self.rows).await.map_err(unavailable)
    }

    /// A report within the caller's scope.
    pub async fn report(
        &self,
        selection: Selection,
        period: &Period,
        step: Option<Step>,
    ) -> Result<Report, Problem> {
        query::report(&*self.rows, &self.narrowed(selection)?, period, step).await.map_err(query_problem)
    }

    /// The conversations behind a figure.
    pub async fn drill_down(
        &self,
        mut query: DrillDown,
        cursor: Option<Cursor>,
    ) -> Result<ContributionPage, Problem> {
        query.selection = self.narrowed(query.selection)?;
        self.caller.audit_list("statistics");
        query.page(&*self.rows, cursor).await.map_err(query_problem)
    }

    /// The survey comment of a conversation that the caller may read. This is audited.
    pub async fn survey_comment(&self, contributor: &Contributor) -> Result<Option<String>, Problem> {
        let Contributor::Visible(head, _) = contributor else { return Ok(None) };
        let caller = &self.caller;
        let comment = match own_summary(&caller.state, caller, head.id).await {
            Ok((mut summary, _)) => summary.data.remove(COMMENT_KEY),
            Err(problem) if matches!(problem.code, Code::SessionErased | Code::NoSession) => None,
            Err(problem) => return Err(problem),
        };
        if comment.is_some() {
            caller.state.audit_hourly(&caller.audit_event("record_read").object(head.id), Outcome::Done);
        }
        Ok(comment)
    }

    /// What the caller may see of one conversation behind a figure.
    pub async fn contributor(&self, session: SessionId) -> Result<Contributor, Problem> {
        let router = &*self.caller.router;
        let (Some(mut head), link) = router.contacts().head_and_link(session).await.map_err(unavailable)?
        else {
            return Ok(Contributor::Erased);
        };
        if !self.caller.rights().covers_record(Permission::ListRecords, &head) {
            return Ok(Contributor::Hidden);
        }
        let link = router.contacts().resolve(link).await.map_err(|_| Code::Unknown)?;
        let stamp = apply_link(&router.center(), &mut head, link);
        Ok(Contributor::Visible(Box::new(head), stamp))
    }
}
