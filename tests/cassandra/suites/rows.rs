//! The rows suite on the Cassandra adapter.

use holdfast_cassandra::{Cassandra, unchecked};
use holdfast_encryption::keys::Key;
use holdfast_encryption::rows::{Encrypted, RowCipher};
use holdfast_runtime::SystemRuntime;
use holdfast_store::rows::contract::{self, Fixture};
use holdfast_store::rows::{Batch, Table};

use crate::{contact_points, keyspace};

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn contract() {
    let Some(points) = contact_points() else { return };
    let options = keyspace::prepared(points).await;
    let runtime = SystemRuntime::start();
    let salt = format!("{:032x}", runtime.random());
    let store = Cassandra::open(runtime, options, unchecked());
    store.reachable().await;
    let fixture = Fixture { rows: store, salt };
    contract::all(&fixture).await;
    let rows =
        Encrypted::around(fixture.rows.clone(), Key::from_bytes(&[1; 32]).as_ref().map(RowCipher::new));
    contract::all(&Fixture { rows, salt: format!("{}-encrypted", fixture.salt) }).await;

    // A background write must complete even if the future of an earlier write is never polled.
    let row = |table| vec![contract::put(table, &fixture.partition("unpolled"), b"key", b"value")];
    let unpolled = fixture.rows.write(Batch { mutations: row(Table::Journal) });
    fixture.write(row(Table::RecordIndex)).await;
    drop(unpolled);
}
