//! Whether the configured key opens the store, whether it has a spare, and what stays unencrypted.

use holdfast_encryption::keys::ROW_KEY;
use holdfast_encryption::rows::RowCipher;
use scylla::statement::Consistency;

use crate::cassandra::preflight::Finding;
use crate::cassandra::preflight::gather::RowReader;
use crate::metrics::table::ENCRYPTION_KEYS;
use crate::node::config::Settings;
use crate::node::encryption::{KeyError, Keys, open, unlock};
use crate::store::codec::cluster;
use crate::store::rows::Table;
use crate::store::rows::embedded::{self, Options};

const PAGE: &str = "docs/runbook/encryption.md";
const CODE: &str = "encryption_keys";

/// The findings, and the cipher for the other checks. Those report a store that cannot be read.
pub(super) async fn of_cassandra(
    settings: &Settings,
    reader: RowReader<'_>,
) -> (Vec<Finding>, Option<RowCipher>) {
    let cluster = reader.read(Table::Cluster, cluster::KEY, Some(Consistency::LocalSerial)).await;
    let key_row = reader.read(Table::Cluster, ROW_KEY, Some(Consistency::LocalSerial)).await;
    let (Ok(cluster), Ok(key_row)) = (cluster, key_row) else { return (Vec::new(), None) };
    let keys = unlock(&settings.encryption, cluster, key_row).await;
    let cipher = keys.as_ref().ok().and_then(Option::as_ref).map(Keys::cipher);
    (findings(settings, keys.map(copies)), cipher)
}

/// A running node has locked the embedded store, so its metrics are used instead.
pub(super) async fn of_embedded(settings: &Settings, metrics: &str) -> Vec<Finding> {
    let directory = &settings.store.directory;
    let reported: Option<usize> =
        metrics.lines().find_map(|line| line.strip_prefix(ENCRYPTION_KEYS.name)?.trim().parse().ok());
    let found = match reported {
        Some(0) if settings.encryption.is_on() => {
            Err(KeyError::Settings("a key is set, but the running node's store is not encrypted".into()))
        }
        Some(count) => Ok(count),
        None if !directory.join("store.redb").exists() => {
            unlock(&settings.encryption, None, None).await.map(copies)
        }
        None if !settings.encryption.is_on() => Ok(0),
        None => match embedded::open(Options::new(directory)) {
            Ok(store) => {
                let opened = open(&settings.encryption, store.clone()).await;
                store.close();
                opened.map(|opened| copies(opened.keys))
            }
            Err(error) => Err(KeyError::Store(error.to_string())),
        },
    };
    findings(settings, found)
}

fn copies(keys: Option<Keys>) -> usize {
    keys.map_or(0, |keys| keys.row.copies.len())
}

fn findings(settings: &Settings, copies: Result<usize, KeyError>) -> Vec<Finding> {
    let keys = match copies {
        Ok(0) if !settings.encryption.is_on() => return Vec::new(),
        Ok(0) => Finding::ok(CODE, "the first start creates an encrypted store"),
        Ok(1) => Finding::warn(
            CODE,
            "only one key opens the store, and losing it loses all data; run `holdfast store encryption add`",
        ),
        Ok(count) => Finding::ok(CODE, format!("the store is encrypted, and {count} keys open it")),
        Err(KeyError::Settings(problem)) => Finding::refuse(CODE, problem),
        Err(error @ KeyError::Store(_)) => Finding::warn(CODE, error.to_string()),
        Err(error @ (KeyError::Damaged(_) | KeyError::Vault(_))) => Finding::refuse(CODE, error.to_string()),
    };
    let index = settings.search.index.then(|| {
        let directory = settings.search_directory();
        let advice = "is not encrypted; keep it on an encrypted volume, or set search.index = false";
        Finding::warn("search_index", format!("the search index in {} {advice}", directory.display()))
    });
    std::iter::once(keys).chain(index).map(|finding| finding.on_page(PAGE)).collect()
}
