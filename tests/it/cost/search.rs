//! What search indexes read from the store as a cluster grows, and when one of them is lost.

use holdfast_search::Request;
use holdfast_search::indexer::{DocumentKind, Search, Status, parse_query};
use holdfast_store::rows::Table;

use super::cluster::{Cluster, Member, VOTERS};
use super::{Cost, NEWEST_LEVELS};

fn record_reads(cost: &Cost) -> usize {
    [Table::Records, Table::RecordHeads, Table::Journal].into_iter().map(|table| cost.reads_of(table)).sum()
}

async fn reads_of_a_conversation(cluster: &Cluster) -> usize {
    cluster.advance_ms(10_000).await;
    let agent = cluster.sign_in().await;
    cluster.advance_ms(3_000).await;
    let work =
        async { tokio::join!(cluster.run_session(&agent, "support", 500), cluster.advance_ms(20_000)) };
    record_reads(&cluster.measure_cost(work).await.1)
}

async fn search_total(node: &Member) -> Option<u64> {
    let center = node.router.journals().center();
    let request = Request { query: parse_query("parcel", &center).ok(), ..Request::default() };
    let search =
        Search { kind: DocumentKind::Conversation, units: center.units.keys().cloned().collect(), request };
    node.indexer.search(search).await.ok().map(|found| found.page.total)
}

#[tokio::test(start_paused = true)]
async fn six_nodes_read_as_much_as_three_and_replace_an_index_without_reading_a_record() {
    let mut cluster = Cluster::start(NEWEST_LEVELS).await;
    let of_three = reads_of_a_conversation(&cluster).await;
    for level in NEWEST_LEVELS {
        cluster.join(level).await;
    }
    let of_six = reads_of_a_conversation(&cluster).await;
    println!("record reads for a conversation: {of_three} with three nodes, {of_six} with six");
    // Three more indexes would add at least three reads.
    assert!((VOTERS..of_three + 3).contains(&of_six), "{of_six} with six nodes, {of_three} with three");
    assert!(cluster.nodes[VOTERS..].iter().all(|node| !node.directory.path().join("search").exists()));

    let node = &cluster.nodes[0];
    let directory = cluster.nodes[0].directory.path();
    std::fs::rename(directory.join("search"), directory.join("deleted")).expect("an index");
    let replacing = async {
        cluster.clock.wait_until("the loss", async || node.indexer.status() != Status::Complete).await;
        cluster.clock.wait_until("the copy", async || search_total(node).await == Some(2)).await;
        cluster.advance_ms(5_000).await;
    };
    let ((), cost) = cluster.measure_cost(replacing).await;
    assert_eq!(record_reads(&cost), 0, "{cost:?}");
}
