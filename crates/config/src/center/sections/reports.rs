//! `[reports]`, and the keys of other tables that only reports use.

use super::routing::hours::check_zone;
use crate::center::reader::formats::{CodeList, TITLE};
use crate::center::reader::{Format as _, Section, Table};

/// The most scores that a survey may have: enough for a scale from 0 to 10.
pub const SURVEY_SCORES_MAX: usize = 11;

/// Settings of historical reports.
#[derive(Clone, Debug, PartialEq, Eq, Section)]
pub struct Reports {
    /// The IANA time zone of reports that name none, of the wallboard's totals and of the nightly export.
    #[key(TITLE.refine(check_zone), default = "UTC".to_owned())]
    pub zone: String,
}

/// Where a service's flow saves the customer's rating, and what its values mean.
#[derive(Clone, Debug, PartialEq, Eq, Section)]
#[section(validate)]
pub struct Survey {
    /// The userdata key that holds the answer.
    #[key(TITLE, default = "customer.stars".to_owned())]
    pub key: String,
    /// The valid answers, worst first. Other answers are ignored.
    #[key(CodeList, default = ["1", "2", "3", "4", "5"].map(str::to_owned).to_vec())]
    pub scores: Vec<String>,
    /// The lowest score that counts as satisfied.
    #[key(TITLE, default = "4".to_owned())]
    pub satisfied_from: String,
}

impl Survey {
    fn validate(&self, table: &mut Table<'_>) {
        if !(2..=SURVEY_SCORES_MAX).contains(&self.scores.len()) {
            table
                .input_at("scores")
                .error(format!("must list 2 to {SURVEY_SCORES_MAX} answers, worst first"));
        } else if !self.scores.contains(&self.satisfied_from) {
            let scores = self.scores.join(", ");
            let written = &self.satisfied_from;
            table
                .input_at("satisfied_from")
                .error(format!("must be one of the scores ({scores}), not `{written}`"));
        }
    }
}
