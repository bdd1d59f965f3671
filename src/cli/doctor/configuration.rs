//! The size of the stored configuration, which Cassandra must accept as one mutation.

use holdfast_cassandra::preflight::gather::RowReader;
use holdfast_config::center::version::VersionRow;
use holdfast_config_store::versions::{KIND, text_partition};
use holdfast_store::rows::Table;

/// The bytes of the newest version; `None` if there is none or it cannot be read.
pub(super) async fn size(reader: RowReader<'_>) -> Option<usize> {
    let query = format!(
        "SELECT version FROM {}.config WHERE kind = ? ORDER BY version DESC LIMIT 1",
        reader.keyspace
    );
    let newest = reader.session.query_unpaged(query, (KIND.to_vec(),)).await.ok()?.into_rows_result().ok()?;
    let (version,) = newest.first_row::<(Vec<u8>,)>().ok()?;
    let row = reader.read(Table::Config, (KIND, &version[..]), None).await.ok()??;
    let Some(VersionRow { text_hash, .. }) = VersionRow::read(&row) else { return Some(row.len()) };
    let partition = text_partition(&text_hash);
    let text = reader.read(Table::Config, (&partition[..], &[][..]), None).await.ok()??;
    Some(text.len())
}
