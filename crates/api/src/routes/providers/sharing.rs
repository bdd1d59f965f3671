//! Shares a provider account with another system during a migration. A hash of the address decides which
//! system serves a customer, except that an open conversation here stays here.

use futures_util::future::join;
use futures_util::stream::{self, StreamExt as _, TryStreamExt as _};
use holdfast_api_types::errors::{Code, Problem};
use holdfast_channel_adapters::{Address, Forward, InboundEvent, Job, Outcome, Response};
use holdfast_integrations::channels::has_our_correlation;
use xxhash_rust::xxh3::xxh3_64;

use super::batch::{CONCURRENT_CUSTOMERS, CustomerEvents, VerifiedRequest, count_events};

impl VerifiedRequest<'_> {
    /// Stores the events that are served here and forwards the rest. `unassigned` events, such as notices and
    /// those of other accounts, go to the upstream.
    pub(super) async fn store_or_forward(
        &self,
        threads: Vec<CustomerEvents>,
        unassigned: usize,
    ) -> Result<Option<Response>, Problem> {
        let decisions: Vec<_> =
            threads.into_iter().map(|thread| self.decide_if_served_here(thread)).collect();
        let decided: Vec<_> =
            stream::iter(decisions).buffer_unordered(CONCURRENT_CUSTOMERS).try_collect().await?;
        let mut here = Vec::new();
        let mut forwarded = unassigned;
        for (thread, is_here) in decided {
            if is_here {
                here.push(thread);
            } else {
                forwarded += thread.events.len();
            }
        }
        if forwarded == 0 {
            return self.store(here).await.map(|()| None);
        }
        let served_here = here.iter().flat_map(addresses).collect();
        let (stored, response) = join(self.store(here), self.forward(served_here)).await;
        let is_accepted = response.as_ref().is_ok_and(|response| response.status.is_success());
        count_events(&self.account, if is_accepted { "forwarded" } else { "failed" }, forwarded);
        stored.and(response).map(Some)
    }

    /// The thread, and whether it is served here.
    async fn decide_if_served_here(&self, thread: CustomerEvents) -> Result<(CustomerEvents, bool), Problem> {
        if percent_bucket(&thread.address) < thread.account.config.share
            || thread.events.iter().any(has_our_correlation)
        {
            return Ok((thread, true));
        }
        let known: Vec<String> = addresses(&thread).into_iter().map(|address| address.value).collect();
        let open = self.channels.router().find_open_session(&thread.account.name, &known).await;
        Ok((thread, open.map_err(|_| Code::Unknown)?.is_some()))
    }

    async fn forward(&self, served_here: Vec<Address>) -> Result<Response, Problem> {
        let upstream = self.account.config.upstream.as_deref().unwrap_or_default().to_owned();
        let job = Job::Forward(Box::new(Forward {
            request: self.request.clone(),
            upstream_url: upstream,
            served_here,
        }));
        match self.channels.run_job(&self.account, &job).await {
            Ok(Outcome::Forwarded(response)) => return Ok(response),
            Ok(_) => {}
            Err(error) => {
                let outside = &self.account.name;
                tracing::warn!(outside, error = %error.reason, "cannot forward a webhook to the channel's upstream");
            }
        }
        Err(Code::Unknown.into())
    }
}

/// The customer's addresses without duplicates, the primary one first.
fn addresses(thread: &CustomerEvents) -> Vec<Address> {
    let mut all = Vec::new();
    for address in thread.events.iter().flat_map(InboundEvent::known_addresses) {
        if !all.contains(address) {
            all.push(address.clone());
        }
    }
    all
}

/// A number below 100 that is the same on every node and in every release, so that raising `share` only adds
/// customers.
fn percent_bucket(address: &Address) -> u32 {
    (xxh3_64(address.value.trim_start_matches('+').as_bytes()) % 100) as u32
}
