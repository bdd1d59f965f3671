//! A restored backup may lack events that clients have already seen. Those clients get the error `rewound`,
//! read the conversation again from the beginning, and continue.

use serde_json::json;

use super::super::support::customer::texts;
use super::super::support::{Customer, Node, copy_directory};

#[tokio::test]
async fn a_conversation_continues_after_an_older_backup_is_restored() {
    let mut node = Node::start().await;
    let customer = Customer::create(&node, "support").await;
    customer.send("m1", "before the backup").await.ok_json();
    assert!(node.stop().await.success());
    let data = node.data_dir();
    let backup = node.scratch_dir().join("backup");
    copy_directory(&data, &backup);
    node.start_and_wait().await;
    let lost = customer.send("m2", "after the backup").await.ok_json()["seq"].as_u64().expect("a seq");
    let created_after_backup = Customer::create(&node, "support").await;
    assert!(node.stop().await.success());
    std::fs::remove_dir_all(&data).expect("cannot remove the data directory");
    copy_directory(&backup, &data);
    let restored = node.run_cli(&["store", "restore", "--data", "data"]).await;
    assert!(restored.status.success(), "{restored:?}");
    node.start_and_wait().await;

    let refused = customer.request("GET", &format!("/events?from={lost}")).send().await;
    assert_eq!((refused.status, refused.error_code().as_str()), (409, "rewound"), "{}", refused.text);
    let mut socket = customer.socket(lost).await.expect("a socket");
    let code = socket.find(|frame| frame["refused"]["code"].as_str().map(ToOwned::to_owned)).await;
    assert_eq!((code.as_str(), socket.close_code().await), ("rewound", 4000));
    let next = |after: u64| json!({"id": "m3", "text": "after the restore", "after": after});
    let refused = customer.request("POST", "/messages").json(&next(lost)).send().await;
    assert_eq!((refused.status, refused.error_code().as_str()), (409, "rewound"), "{}", refused.text);
    let refused = created_after_backup.request("GET", "/events?from=1").send().await;
    assert_eq!((refused.status, refused.error_code().as_str()), (404, "no_session"), "{}", refused.text);

    // Read the conversation from the beginning, as a client must after the `rewound` error.
    let mut socket = customer.socket(0).await.expect("a socket");
    socket.wait_message("before the backup").await;
    assert_eq!(
        customer.request("POST", "/messages").json(&next(0)).send().await.ok_json()["repeated"],
        false
    );
    socket.wait_message("after the restore").await;
    assert_eq!(customer.send("m1", "before the backup").await.ok_json()["repeated"], true);
    let stored = texts(&customer.events().await);
    let ours = stored.iter().filter(|text| text.contains("the backup") || text.contains("the restore"));
    assert_eq!(ours.collect::<Vec<_>>(), ["before the backup", "after the restore"]);
}
