//! Tests that the largest valid inputs produce rows of at most `limits::EVENT_BYTES`. That limit bounds the
//! size of a journal's segments (its partitions in the store).

use std::collections::BTreeMap;

use holdfast_base::limits;
use holdfast_base::types::{Audience, JournalId};
use holdfast_domain::session::event::Notice;
use holdfast_domain::session::input::Act;
use holdfast_store::reading;
use holdfast_store::rows::embedded::disk::Disk;

use super::harness::{
    Clock, Node, auditor, create_act, customer, expect_accepted, run_process, session, staff,
};

/// Builds userdata with the maximum number of keys and a total size of about `bytes`.
fn userdata_of_size(bytes: usize, fill: char) -> BTreeMap<String, String> {
    let keys = limits::USERDATA_KEYS_MAX;
    let key = |n: usize| format!("customer.{n:03}");
    let length = bytes / keys - key(0).len();
    (0..keys).map(|n| (key(n), fill.to_string().repeat(length))).collect()
}

#[test]
fn the_largest_events_fit_their_segment() {
    let clock = Clock::new();
    let disk = Disk::new();
    let id = session(1);
    run_process(async {
        let node = Node::start(&disk, &clock).await.unwrap();
        let Act::Create { mut init, .. } = create_act() else { panic!("expected Act::Create") };
        init.data = userdata_of_size(limits::USERDATA_BYTES, 'a');
        init.contact_attributes =
            (0..4).map(|n| (format!("k{n}"), "c".repeat(limits::CONTACT_BYTES / 4 - 2))).collect();
        let customer_nick = Some("n".repeat(limits::NICK_CHARS));
        expect_accepted(
            &node
                .submit(
                    &customer(),
                    id,
                    ("create", None, Act::Create { init, customer_nick, first_message: None }),
                )
                .await,
        );
        expect_accepted(&node.join("ann", id, "join").await);
        let text = "t".repeat(limits::TEXT_BYTES);
        let all = Audience::All;
        let set = userdata_of_size(limits::USERDATA_BYTES, 'b');
        let name: String = "f".repeat(8);
        let custom = Notice::Custom { name, data: "d".repeat(limits::TEXT_BYTES - 8) };
        let acts = [
            Act::message(text.clone(), all),
            Act::Note { text },
            Act::ChangeUserdata { set, remove: Vec::new() },
            Act::Notice { notice: custom, audience: all },
        ];
        for (number, act) in acts.into_iter().enumerate() {
            let principal = if matches!(act, Act::Note { .. }) { staff("ann") } else { customer() };
            let principal = if matches!(act, Act::ChangeUserdata { .. }) { auditor() } else { principal };
            expect_accepted(&node.submit(&principal, id, (&format!("m{number}"), None, act)).await);
        }
        let (read, _) = reading::open(&*node.store, &JournalId::Session(id)).await.unwrap();
        let largest = read.rows.values().map(|row| row.value.len()).max().unwrap();
        assert!(largest > limits::USERDATA_BYTES && largest <= limits::EVENT_BYTES, "{largest} bytes");
    });
}
