//! Compares each journal with the receiver's log.

use super::order::Kind;
use super::shop::Request;
use crate::report::{Bound, Report};

const STEPS_UNTIL_START: &str = "proposed confirmed approved started ";

#[derive(Debug)]
pub struct Evidence {
    pub number: u32,
    pub kind: Kind,
    /// The steps in its journal, with `OUTCOME:REASON` for the end.
    pub steps: String,
    pub requests: Vec<Request>,
}

type Check = fn(&Evidence) -> bool;

/// What must never happen.
const VIOLATIONS: [(&str, Check); 6] = [
    ("writes that arrived twice", |it| it.kind != Kind::Idempotent && it.requests.len() > 1),
    ("requests that arrived unapproved", |it| it.requests.iter().any(|request| !request.was_agreed)),
    ("requests that arrived and are neither ok nor unknown", |it| {
        !it.requests.is_empty() && !it.ended_with("ok") && !it.ended_with("unknown")
    }),
    ("actions that are ok and never arrived", |it| it.ended_with("ok") && it.requests.is_empty()),
    ("idempotent actions that did not take effect exactly once", |it| {
        it.kind == Kind::Idempotent
            && (!it.ended_with("ok") || it.requests.iter().any(|other| other.id != it.requests[0].id))
    }),
    ("journals with unexpected steps", |it| !it.has_expected_steps()),
];

impl Evidence {
    fn ended_with(&self, outcome: &str) -> bool {
        self.steps.contains(&format!(" {outcome}:"))
    }

    fn has_expected_steps(&self) -> bool {
        match self.kind {
            Kind::Write | Kind::Idempotent | Kind::Failing => {
                self.steps.strip_prefix(STEPS_UNTIL_START).is_some_and(|end| !end.contains(' '))
            }
            Kind::Unconfirmed => self.steps == "proposed declined:customer",
            Kind::Unapproved => self.steps == "proposed confirmed declined:staff",
            Kind::Restored => self
                .steps
                .strip_suffix("unknown:restored")
                .is_some_and(|open| STEPS_UNTIL_START.starts_with(open)),
        }
    }
}

pub fn evaluate(orders: &[Evidence], writes: u32, report: &mut Report) {
    let count = |check: Check| orders.iter().filter(|order| check(order)).count() as f64;
    let figures: [(&str, Check); 8] = [
        ("writes that are ok", |it| it.kind == Kind::Write && it.ended_with("ok")),
        ("writes that are unknown and arrived", |it| {
            it.kind == Kind::Write && it.ended_with("unknown") && !it.requests.is_empty()
        }),
        ("writes that are unknown and never arrived", |it| {
            it.ended_with("unknown") && it.requests.is_empty()
        }),
        ("writes whose tool failed after its effect", |it| {
            it.kind == Kind::Failing && !it.requests.is_empty()
        }),
        ("idempotent actions", |it| it.kind == Kind::Idempotent),
        ("idempotent actions that were sent again", |it| {
            it.kind == Kind::Idempotent && it.requests.len() > 1
        }),
        ("declined actions", |it| it.ended_with("declined")),
        ("actions that were open in the backup", |it| it.kind == Kind::Restored),
    ];
    figures.into_iter().for_each(|(name, check)| report.headline(name, count(check), "actions"));
    report.bounded(
        "approved writes",
        count(|it| it.kind == Kind::Write),
        "actions",
        Bound::AtLeast(writes.into()),
    );
    // Otherwise no fault met a running request, and the drill has shown nothing.
    report.bounded(
        "requests that were sent again",
        count(|it| it.requests.len() > 1),
        "actions",
        Bound::AtLeast(1.0),
    );
    for (name, check) in VIOLATIONS {
        report.bounded(name, count(check), "actions", Bound::AtMost(0.0));
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn violations(kind: Kind, end: &str, requests: &[(&str, bool)]) -> Vec<usize> {
        let requests = requests.iter().map(|&(id, was_agreed)| Request { id: id.to_owned(), was_agreed });
        let order = Evidence {
            number: 1,
            kind,
            steps: format!("{STEPS_UNTIL_START}{end}"),
            requests: requests.collect(),
        };
        (0..VIOLATIONS.len()).filter(|index| VIOLATIONS[*index].1(&order)).collect()
    }

    #[test]
    fn each_violation_is_found() {
        let once = ("a", true);
        assert!(violations(Kind::Write, "unknown:no_response", &[once]).is_empty());
        assert!(violations(Kind::Idempotent, "ok:response", &[once, once]).is_empty());
        assert_eq!(violations(Kind::Write, "ok:response", &[once, once]), [0]);
        assert_eq!(violations(Kind::Write, "ok:response", &[("a", false)]), [1]);
        assert_eq!(violations(Kind::Write, "refused:not_sent", &[once]), [2]);
        assert_eq!(violations(Kind::Write, "ok:response", &[]), [3]);
        assert_eq!(violations(Kind::Idempotent, "ok:response", &[once, ("b", true)]), [4]);
        assert_eq!(violations(Kind::Restored, "ok:response", &[once]), [5]);
    }
}
