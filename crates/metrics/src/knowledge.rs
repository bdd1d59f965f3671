//! The metrics of article search and of requests to models.

use prometheus::{IntCounterVec, Registry};

use crate::held::counters;
use crate::table;

/// The handles of those metrics.
#[derive(Debug)]
pub struct Knowledge {
    pub article_searches: IntCounterVec,
    pub model_requests: IntCounterVec,
    pub model_tokens: IntCounterVec,
}

impl Knowledge {
    pub(super) fn register(registry: &Registry) -> Self {
        let all = Self {
            article_searches: counters(registry, table::ARTICLE_SEARCHES),
            model_requests: counters(registry, table::MODEL_REQUESTS),
            model_tokens: counters(registry, table::MODEL_TOKENS),
        };
        all.article_searches.with_label_values(&["fallback"]);
        all.model_requests.with_label_values(&["answer", "failed"]);
        all.model_tokens.with_label_values(&["answer", "input"]);
        all
    }
}
