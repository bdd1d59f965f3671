//! Whether the configured key opens the store, and whether it has a spare.

use holdfast_cassandra::preflight::Finding;
use holdfast_cassandra::preflight::gather::RowReader;
use holdfast_encryption::keys::{Key, ROW_KEY};
use holdfast_encryption::rows::RowCipher;
use holdfast_metrics::table::ENCRYPTION_KEYS;
use holdfast_store::cluster_rows;
use holdfast_store::rows::Table;
use holdfast_store::rows::embedded::{self, Options};
use scylla::statement::Consistency;

use super::machine;
use crate::encryption::{KeyError, KeySource, StoreKeys, key_row_file, open, unlock};
use crate::settings::Settings;

const RUNBOOK_PAGE: &str = "docs/runbook/encryption.md";
const CODE: &str = "encryption_keys";

/// The findings, and the cipher for the other checks. Those report a store that cannot be read.
pub(super) async fn check_cassandra(
    settings: &Settings,
    reader: RowReader<'_>,
) -> (Vec<Finding>, Option<RowCipher>) {
    let cluster = reader.read(Table::Cluster, cluster_rows::ROW_KEY, Some(Consistency::LocalSerial)).await;
    let key_row = reader.read(Table::Cluster, ROW_KEY, Some(Consistency::LocalSerial)).await;
    let (Ok(cluster), Ok(key_row)) = (cluster, key_row) else { return (Vec::new(), None) };
    let keys = unlock(&settings.encryption, cluster, key_row).await;
    let cipher = keys.as_ref().ok().and_then(Option::as_ref).map(StoreKeys::cipher);
    (findings(settings, keys.map(key_count)), cipher)
}

/// `metrics` are those of the running node, if there is one.
pub(super) async fn check_embedded(settings: &Settings, metrics: &str) -> Vec<Finding> {
    let directory = &settings.store.directory;
    let found = if machine::running_node(directory).is_some() {
        test_key_on_copy(settings, metrics).await
    } else if !directory.join("store.redb").exists() {
        unlock(&settings.encryption, None, None).await.map(key_count)
    } else if !settings.encryption.is_enabled() {
        Ok(0)
    } else {
        match embedded::open(Options::new(directory)) {
            Ok(store) => {
                let opened = open(&settings.encryption, store.clone()).await;
                store.close();
                opened.map(|opened| key_count(opened.keys))
            }
            Err(error) => Err(KeyError::Store(error.to_string())),
        }
    };
    findings(settings, found)
}

/// The node has locked the store, so the key is tested against the node's copy of the key row.
async fn test_key_on_copy(settings: &Settings, metrics: &str) -> Result<usize, KeyError> {
    let missing = match key_row_file::read(&settings.store.directory) {
        Ok(row) => return unlock(&settings.encryption, None, Some(row)).await.map(key_count),
        Err(error) => error,
    };
    let reported: Option<usize> =
        metrics.lines().find_map(|line| line.strip_prefix(ENCRYPTION_KEYS.name)?.trim().parse().ok());
    match (KeySource::from_settings(&settings.encryption)?, reported) {
        (None, None | Some(0)) => Ok(0),
        (None, Some(_)) => {
            Err(KeyError::SettingsMismatch("the running node's store is encrypted, but no key is set".into()))
        }
        (Some(_), Some(0)) => Err(KeyError::SettingsMismatch(
            "a key is set, but the running node's store is not encrypted".into(),
        )),
        // Release 0.5.0 makes no copy.
        (Some(source), _) => {
            source.wrap(&Key::generate()).await?;
            Err(KeyError::Store(format!(
                "the running node has no readable copy of them ({missing}); the key is usable, but may not be \
                 one of them"
            )))
        }
    }
}

fn key_count(keys: Option<StoreKeys>) -> usize {
    keys.map_or(0, |keys| keys.row.copies.len())
}

fn findings(settings: &Settings, key_count: Result<usize, KeyError>) -> Vec<Finding> {
    let keys = match key_count {
        Ok(0) if !settings.encryption.is_enabled() => return Vec::new(),
        Ok(0) => Finding::ok(CODE, "the first start creates an encrypted store"),
        Ok(1) => Finding::warn(
            CODE,
            "only one key opens the store, and losing it loses all data; run `holdfast store encryption add`",
        ),
        Ok(count) => Finding::ok(CODE, format!("the store is encrypted, and {count} keys open it")),
        Err(KeyError::SettingsMismatch(problem)) => Finding::refuse(CODE, problem),
        Err(error @ KeyError::Store(_)) => Finding::warn(CODE, error.to_string()),
        Err(error @ (KeyError::Damaged(_) | KeyError::Vault(_) | KeyError::UnfinishedCopy)) => {
            Finding::refuse(CODE, error.to_string())
        }
    };
    vec![keys.with_runbook_page(RUNBOOK_PAGE)]
}
