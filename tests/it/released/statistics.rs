//! The statistics of conversations that earlier releases stored.

use serde_json::json;

use super::story::saved_values;
use super::{releases_below_level_3, start_on_release};
use crate::support::Agent;
use crate::support::node::API_KEY;

#[tokio::test]
async fn conversations_of_earlier_releases_have_statistics_after_the_migration() {
    for folder in releases_below_level_3() {
        let names = saved_values(&folder);
        let node = start_on_release(&folder).await;
        let staff = Agent::with_token(&node, API_KEY);
        let statistics = |name: &str| {
            let session = names[name].as_str().expect("a session");
            staff.request("GET", &format!("/v1/records/{session}/statistics")).send()
        };

        // Ben has replied once, and has also written to his colleagues.
        let talks = statistics("talks").await.ok_json();
        let ben = &talks["engagements"][0];
        assert_eq!(json!([ben["name"], ben["messages"], ben["responses"]]), json!(["ben", 2, 1]), "{talks}");
        assert_eq!(talks["queue_entries"][0]["result"], "answered");
        assert_eq!(talks["metrics"]["customer_messages"], 2);
        // The customer closed this one before he had written.
        let files = statistics("files").await.ok_json();
        let figures =
            json!([files["outcome"], files["metrics"]["answered"], files["metrics"]["no_response"]]);
        assert_eq!(figures, json!(["handled", 1, 1]), "{files}");
        let waits = statistics("waits").await.ok_json();
        assert_eq!(json!([waits["metrics"]["offered"], waits["metrics"]["answered"]]), json!([1, null]));
    }
}
