//! Historical reports. Supervisors see their units, and agents only their own figures.

mod backlog;
mod catalog;
mod conversations;
mod export;
mod params;
pub(crate) mod record;
mod report;
mod unanswered;

use crate::resource::Routes;

pub(super) fn routes() -> Routes {
    report::routes()
        .merge(backlog::routes())
        .merge(catalog::routes())
        .merge(conversations::routes())
        .merge(record::routes())
        .merge(export::routes())
        .merge(unanswered::routes())
}
