//! The rows suite on the Cassandra adapter.

use holdfast_cassandra::{Cassandra, no_check};
use holdfast_encryption::keys::Key;
use holdfast_encryption::rows::{EncryptedRows, RowCipher};
use holdfast_runtime::SystemRuntime;
use holdfast_store::rows::contract::{self, Fixture};
use holdfast_store::rows::{Batch, Table};

use crate::{contact_points, keyspace};

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn contract() {
    let Some(points) = contact_points() else { return };
    let options = keyspace::shared_keyspace(points).await;
    let runtime = SystemRuntime::start();
    let salt = format!("{:032x}", runtime.random());
    let store = Cassandra::open(runtime, options, no_check());
    store.wait_until_available().await;
    let fixture = Fixture { rows: store, key_prefix: salt };
    contract::run_all(&fixture).await;
    let rows =
        EncryptedRows::wrap(fixture.rows.clone(), Key::from_bytes(&[1; 32]).as_ref().map(RowCipher::new));
    contract::run_all(&Fixture { rows, key_prefix: format!("{}-encrypted", fixture.key_prefix) }).await;

    // A background write must complete even if the future of an earlier write is never polled.
    let row = |table| vec![contract::put(table, &fixture.partition("unpolled"), b"key", b"value")];
    let unpolled = fixture.rows.write(Batch { mutations: row(Table::Journal) });
    fixture.write(row(Table::RecordIndex)).await;
    drop(unpolled);
}
