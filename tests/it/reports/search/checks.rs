//! What each caller finds in the scene.

use serde_json::{Value, json};

use super::scene::{CARD, Scene};
use super::{error_summary, found_sessions, get, texts};
use crate::support::Agent;

const NO_SESSIONS: [&str; 0] = [];

fn highlights(snippets: &Value) -> Vec<&str> {
    let snippets = snippets.as_array().expect("snippets").iter();
    let parts = snippets.flat_map(|snippet| snippet["parts"].as_array().expect("parts"));
    parts.filter(|part| part["match"] == true).filter_map(|part| part["text"].as_str()).collect()
}

pub async fn syntax_and_snippets(
    Scene { supervisor: key, cleo_with_ann, dora_with_ben, cleo_with_ben, .. }: &Scene,
) {
    assert_eq!(found_sessions(key, "q=LID").await, [cleo_with_ben.as_str(), dora_with_ben, cleo_with_ann]);
    assert_eq!(found_sessions(key, "q=glass+lid").await, [dora_with_ben.as_str(), cleo_with_ann]);
    let queries = [
        "\"glass lid\"",
        "“glass lid”",
        "refun*",
        "ab1234",
        "grusse koln",
        "退款",
        "\"cracked",
        "order: refund",
    ];
    for query in queries {
        assert_eq!(found_sessions(key, &format!("q={query}")).await, [cleo_with_ann.as_str()], "{query}");
    }
    assert_eq!(found_sessions(key, "q=unit:demo").await, NO_SESSIONS, "a query cannot name a field");

    let page = get(key, "/v1/records?q=cracked lid").await;
    assert_eq!((&page["total"], &page["cursor"]), (&json!(1), &Value::Null));
    let snippets = &page["records"][0]["snippets"];
    assert_eq!(highlights(snippets), ["lid", "cracked", "lid"]);
    let transcript = get(key, &format!("/v1/records/{cleo_with_ann}/transcript")).await;
    let first =
        transcript["events"].as_array().expect("events").iter().find(|event| event["type"] == "message");
    assert_eq!(snippets[0]["seq"], first.expect("a message")["seq"]);
    let matches = get(key, &format!("/v1/records/{cleo_with_ann}/matches?q=cracked lid")).await;
    assert_eq!(matches["seqs"], json!([snippets[0]["seq"], snippets[1]["seq"]]));
    assert!(matches["words"].as_array().expect("words").contains(&json!("cracked")), "{matches}");
    let plain = get(key, "/v1/records").await;
    assert!(plain.get("total").is_none() && plain["records"][0].get("snippets").is_none(), "{plain}");
}

pub async fn invalid_queries(Scene { supervisor: key, cleo_with_ann, .. }: &Scene) {
    let tags: String = (0..9).map(|number| format!("&tag=t{number}")).collect();
    let invalid = [
        ("q", "q=!?".to_owned()),
        ("q", "q=l*".to_owned()),
        ("q", format!("q={}", "a".repeat(1_001))),
        ("zone", "zone=Mars/Olympus".to_owned()),
        ("zone", "zone=%2B01:00".to_owned()),
        ("missed_deadline", "missed_deadline=often".to_owned()),
        ("tag", tags),
        ("to", "q=refund&from=2026-12-26&to=2026-01-01".to_owned()),
        ("to", "zone=UTC&from=2026-12-26&to=2026-12-25".to_owned()),
        ("to", "changed_since=2026-01-01&from=2026-12-26&to=2026-01-01".to_owned()),
    ];
    for (field, query) in invalid {
        let problem = key.request("GET", &format!("/v1/records?{query}")).send().await.json();
        assert_eq!(
            (&problem["code"], &problem["field"]),
            (&json!("malformed_query"), &json!(field)),
            "{query}"
        );
    }
    assert_eq!(
        error_summary(key, &format!("/v1/records/{cleo_with_ann}/matches")).await,
        "400 malformed_query q"
    );
    let reversed = "from=2026-12-26&to=2026-01-01";
    assert_eq!(error_summary(key, &format!("/v1/contacts/items?{reversed}")).await, "400 malformed_query to");
    assert_eq!(error_summary(key, &format!("/v1/records?{reversed}")).await, "400 malformed_query to");
}

pub async fn roles_and_units(scene: &Scene) {
    let Scene { ann, ben, cleo_with_ann, dora_with_ben, cleo_with_ben, other_unit_session: foreign, .. } =
        scene;
    assert_eq!(found_sessions(ann, "q=lid").await, [cleo_with_ann.as_str()]);
    assert_eq!(get(ann, "/v1/records?q=lid").await["total"], 1);
    assert_eq!(found_sessions(ben, "q=lid").await, [cleo_with_ben.as_str(), dora_with_ben]);
    assert_eq!(error_summary(ben, "/v1/records?q=lid&agent=ann").await, "403 not_allowed");
    assert_eq!(found_sessions(ben, "q=cracked&agent=").await, NO_SESSIONS);
    assert_eq!(found_sessions(&scene.with_key("other"), "q=lid").await, [foreign.as_str()]);
    assert_eq!(found_sessions(&scene.with_key("audit"), "q=lid").await, NO_SESSIONS);
    for name in ["admin", "program"] {
        assert_eq!(
            error_summary(&scene.with_key(name), "/v1/records?q=lid").await,
            "403 not_allowed",
            "{name}"
        );
    }
    let matches = format!("/v1/records/{cleo_with_ann}/matches?q=lid");
    assert_eq!(get(ann, &matches).await["words"], json!(["lid"]));
    for stranger in [ben, &scene.with_key("other"), &scene.with_key("admin"), &scene.with_key("program")] {
        assert!(matches!(stranger.request("GET", &matches).send().await.status, 403 | 404));
    }
}

pub async fn check_hidden_text(scene: &Scene) {
    let Scene { supervisor: key, ann, cleo_with_ann, whatsapp_session: whatsapp, .. } = scene;
    let sue = Agent::sign_in(&scene.harness.node, "sue").await;
    for word in ["whisperword", "noteword"] {
        assert_eq!(found_sessions(ann, &format!("q={word}")).await, [cleo_with_ann.as_str()], "{word}");
    }
    assert_eq!(found_sessions(&sue, "q=coachword").await, [cleo_with_ann.as_str()]);
    assert_eq!(found_sessions(key, "q=editedword").await, [whatsapp.as_str()]);
    let hidden = [
        (ann, "coachword"),
        (ann, "coach*"),
        (ann, "directword"),
        (key, "directword"),
        (key, "retractedword"),
        (key, "typoword"),
        (key, "unsentword"),
        (key, &format!("\"{CARD}\"")),
    ];
    for (caller, query) in hidden {
        let page = get(caller, &format!("/v1/records?q={query}")).await;
        assert_eq!((&page["total"], &page["records"]), (&json!(0), &json!([])), "{query}");
        let matches = get(caller, &format!("/v1/records/{cleo_with_ann}/matches?q={query}")).await;
        assert_eq!(matches, json!({"seqs": [], "words": []}), "{query}");
    }
    let card = get(key, "/v1/records?q=card").await.to_string();
    assert!(card.contains("My ") && !card.contains(CARD), "{card}");
}

pub async fn a_customers_other_conversations(scene: &Scene) {
    let Scene { supervisor: key, ann, ben, cleo_with_ann, cleo_with_ben, .. } = scene;
    let cleo = scene.cleo_contact().await;
    assert_eq!(
        found_sessions(key, &format!("q=lid&contact_id={cleo}")).await,
        [cleo_with_ben.as_str(), cleo_with_ann]
    );
    assert_eq!(found_sessions(ben, &format!("q=lid&contact_id={cleo}")).await, [cleo_with_ben.as_str()]);
    for through in [format!("through={cleo_with_ben}"), format!("through={cleo_with_ben}&contact_id={cleo}")]
    {
        let page = get(ben, &format!("/v1/records?q=lid&{through}")).await;
        assert_eq!(texts(&page["records"], "/session"), [cleo_with_ann.as_str()], "{through}");
        assert_eq!(page["total"], 1, "{through}");
        assert_eq!(found_sessions(ben, &format!("q=coachword&{through}")).await, NO_SESSIONS);
        assert!(error_summary(ann, &format!("/v1/records?q=lid&{through}")).await.starts_with("403"));
    }
}

pub async fn check_filters(
    Scene {
        supervisor: key,
        cleo_with_ann,
        dora_with_ben,
        cleo_with_ben,
        whatsapp_session: whatsapp,
        late_reply_session: late,
        ..
    }: &Scene,
) {
    let expected: [(&str, &[&str]); 12] = [
        ("channel=WhatsApp", &[whatsapp]),
        ("channel=web&q=editedword", &[]),
        ("data.customer.name=dora", &[dora_with_ben]),
        ("tag=vip", &[dora_with_ben, cleo_with_ann]),
        ("tag=vip&tag=refund", &[cleo_with_ann]),
        ("tag=vip,refund&q=lid", &[cleo_with_ann]),
        ("missed_deadline=first", &[late]),
        ("missed_deadline=next", &[]),
        ("missed_deadline=none&q=example", &[cleo_with_ben, dora_with_ben, cleo_with_ann]),
        ("q=lid&agent=ben&state=closed", &[dora_with_ben]),
        ("q=lid&contact.email=cleo@example.com&queue=sales&service=shop", &[cleo_with_ben, cleo_with_ann]),
        ("q=lid&to=2020-01-01", &[]),
    ];
    for (query, sessions) in expected {
        assert_eq!(found_sessions(key, query).await, sessions, "{query}");
    }
    // These zones are 25 hours apart, so no instant has the same date in both.
    let started = get(key, &format!("/v1/records/{dora_with_ben}")).await["started"].clone();
    let started: jiff::Timestamp = started.as_str().expect("a time").parse().expect("a time");
    let day = started.in_tz("Pacific/Kiritimati").expect("a zone").date();
    for filter in ["q=loose", "contact.email=dora@example.com"] {
        let query = format!("{filter}&from={day}&to={day}&zone=Pacific");
        assert_eq!(found_sessions(key, &format!("{query}/Kiritimati")).await, [dora_with_ben.as_str()]);
        assert_eq!(found_sessions(key, &format!("{query}/Pago_Pago")).await, NO_SESSIONS);
    }
}

pub async fn pages_and_csv(
    Scene { supervisor: key, cleo_with_ann, dora_with_ben, cleo_with_ben, .. }: &Scene,
) {
    let first = get(key, "/v1/records?q=lid&limit=2").await;
    assert_eq!(texts(&first["records"], "/session"), [cleo_with_ben.as_str(), dora_with_ben]);
    let cursor = first["cursor"].as_str().expect("a cursor");
    let last = get(key, &format!("/v1/records?q=lid&limit=2&cursor={cursor}")).await;
    assert_eq!(texts(&last["records"], "/session"), [cleo_with_ann.as_str()]);
    assert_eq!([&first["total"], &last["total"], &last["cursor"]], [&json!(3), &json!(3), &Value::Null]);
    assert_eq!(found_sessions(key, "q=lid&cursor=null").await.len(), 3);

    let csv = key.request("GET", "/v1/records?q=glass&format=csv").send().await.text;
    let sessions: Vec<_> = csv.lines().filter_map(|line| line.split(',').next()).collect();
    assert_eq!(sessions, ["session", dora_with_ben.as_str(), cleo_with_ann.as_str()]);
}

pub async fn check_items(scene: &Scene) {
    let Scene { supervisor: key, ben, cleo_with_ben, .. } = scene;
    let titles = async |caller: &Agent, query: &str| {
        texts(&get(caller, &format!("/v1/contacts/items?{query}")).await["items"], "/item/title")
    };
    let cleo = scene.cleo_contact().await;
    let page = get(key, "/v1/contacts/items?q=asked invoi*").await;
    assert_eq!(texts(&page["items"], "/contact_id"), [cleo.as_str()]);
    assert_eq!(highlights(&page["items"][0]["snippets"]), ["Asked", "invoice"]);
    assert_eq!(titles(key, "q=invoice").await, ["From dora", "From cleo"]);
    assert_eq!(titles(key, "q=invoice&to=2020-01-01").await, NO_SESSIONS);
    assert_eq!(titles(key, &format!("contact_id={cleo}")).await, ["From cleo"]);
    let cursor = get(key, "/v1/contacts/items?limit=1").await["cursor"].clone();
    assert_eq!(titles(key, &format!("cursor={}", cursor.as_str().expect("a cursor"))).await, ["From cleo"]);
    assert_eq!(titles(&scene.with_key("other"), "q=invoice").await, ["From otto"]);
    assert_eq!(titles(&scene.with_key("audit"), "q=invoice").await, ["From dora", "From cleo"]);
    assert_eq!(titles(ben, &format!("q=invoice&through={cleo_with_ben}")).await, ["From cleo"]);
    for caller in [ben, &scene.with_key("admin"), &scene.with_key("program")] {
        assert!(error_summary(caller, "/v1/contacts/items?q=invoice").await.starts_with("403 not_allowed"));
    }
    assert_eq!(found_sessions(key, "q=invoice").await, NO_SESSIONS, "items are not records");
}
