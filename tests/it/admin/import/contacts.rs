//! Importing contacts through the directory.

use serde_json::{Value, json};

use super::{admin, apply, assert_warns, audit_entries, preview, row_statuses, start, valid_rows_body};
use crate::support::Node;

async fn find(node: &Node, query: &str) -> Vec<Value> {
    let found = admin(node, "GET", &format!("/v1/contacts?{query}")).send().await.ok_json();
    found["contacts"].as_array().expect("contacts").clone()
}

async fn import(node: &Node, key: &str, file: &str) -> (Value, Value) {
    let shown = preview(node, "contacts", file).await;
    let applied = apply(node, "contacts", &shown, key, &valid_rows_body(&shown)).await.ok_json();
    (shown, applied)
}

#[tokio::test]
async fn a_short_csv_of_excel_is_read_in_the_code_page_of_the_country() {
    let node = start("[contacts]\nphone_region = 'FR'").await;
    for name in ["Hélène", "Anaïs", "Loïc", "Benoît"] {
        let file = format!("Name;Email\r\n{name};a@example.com\r\n");
        let latin: Vec<u8> = file.chars().map(|character| u8::try_from(character).unwrap()).collect();
        assert_eq!(preview(&node, "contacts", latin).await["rows"][0]["values"]["name"], name);
    }
}

#[tokio::test]
async fn contacts_are_added_and_updated_but_never_merged() {
    let node = start("[contacts]\nphone_region = 'DE'\n[unit.other]\ntitle = 'Other'").await;
    let file = "Kundennummer;E-Mail;Telefon;Vorname;Nachname;Attribut: Notiz;Einheit\n\
        =\"007\";Ida@Example.com;030 23125007;Ida;Lang;card 4111 1111 1111 1111;\n\
        8;;030 23125007;Jo;Lang;;\n;kim@example.com;;Kim;;;\n;;4,93023E+11;;;;\n;no address;;Nils;;;\n\
        10;twin@example.com;;;;;\n;TWIN@example.com;;;;;\n11;;;Far;;;other\n12;;;;;;mars\n";
    let (first, applied) = import(&node, "a", file).await;
    assert_eq!(
        row_statuses(&first),
        [
            "2 new",
            "3 new",
            "4 new",
            "5 invalid C scientific_notation",
            "6 invalid B invalid",
            "7 invalid duplicate",
            "8 invalid duplicate",
            "9 new",
            "10 invalid G unknown_name",
        ]
    );
    assert_eq!((&applied["imported"], &applied["rejected"]), (&json!(4), &json!([])));
    assert_eq!(find(&node, "phone=%2B493023125007").await.len(), 2, "a family can share a number");
    let [ida] = &find(&node, "q=Ida%20Lang").await[..] else { panic!("one contact has the name") };
    assert_eq!(ida["identifiers"][0]["value"], "007");
    assert!(ida["identifiers"].as_array().unwrap().iter().all(|identifier| identifier["verified"] == false));
    assert!(!ida["attributes"]["notiz"].as_str().unwrap().contains("4111 1111 1111"), "{ida}");
    assert_eq!(
        row_statuses(&preview(&node, "contacts", file).await)[..3],
        ["2 unchanged", "3 unchanged", "4 unchanged"]
    );

    let file = "customer,email,name\n007,,Ida Kurz\n8,kim@example.com,\n11,far@example.com,\n";
    let (second, _) = import(&node, "b", file).await;
    assert_eq!(row_statuses(&second), ["2 changed", "3 invalid several_contacts", "4 changed"]);
    assert_eq!(second["rows"][2]["changed"], json!(["email"]));
    assert!(find(&node, "customer=11").await.is_empty(), "it stays in its own unit");

    apply(&node, "contacts", &first, "a", &valid_rows_body(&first)).await.ok_json();
    let [ida] = &find(&node, "email=ida@example.com").await[..] else { panic!("the retry adds no contact") };
    assert_eq!(ida["attributes"]["name"], "Ida Kurz", "a late retry undoes nothing");
    assert!(ida["attributes"]["notiz"].is_string(), "a missing column changes nothing");

    let row = |values: Value| json!({ "row": 2, "values": values });
    let both =
        json!({ "rows": [row(json!({ "customer": "8", "email": "kim@example.com", "unit": "demo" }))] });
    let applied = apply(&node, "contacts", &second, "c", &both).await.ok_json();
    assert_eq!(applied["rejected"][0]["problems"][0]["cause"], "several_contacts");
    let many = json!({ "rows": vec![row(json!({})); 501] });
    assert_eq!(apply(&node, "contacts", &second, "d", &many).await.error_code(), "too_large");
    let entries = json!(audit_entries(&node, "action=contact_import").await).to_string();
    assert!(
        entries.contains("4 new, 0 existing, 0 rejected") && !entries.contains("example.com"),
        "{entries}"
    );
}

#[tokio::test]
async fn every_address_of_an_address_book_finds_its_contact() {
    let node = start("[contacts]\nphone_region = 'DE'").await;
    let file = "First Name,Last Name,E-mail 1 - Label,E-mail 1 - Value,Phone 1 - Label,Phone 1 - Value,Phone 2 - Value\n\
        Ida,Lang,* Home,ida@example.com ::: lang@example.org,Mobile,0171 3920021 ::: ask Jo,030 23125000\n\
        Jo,Kurz,,,Mobile,0171 3920022 ::: 0171 3920023,030 23125000\nNils,Ohne,,,Work,ask Ida,\n";
    let (shown, _) = import(&node, "a", file).await;
    assert_eq!(row_statuses(&shown), ["2 new", "3 new", "4 invalid F invalid"]);
    assert_warns(&shown, &["row 2: a value of `phone.1` is ignored", "rows 2, 3: a phone number or email"]);
    for (query, name) in [
        ("email=lang@example.org", "Ida Lang"),
        ("phone=%2B491713920021", "Ida Lang"),
        ("phone=%2B491713920023", "Jo Kurz"),
    ] {
        assert_eq!(find(&node, query).await[0]["attributes"]["name"], name, "{query}");
    }
    assert_eq!(row_statuses(&preview(&node, "contacts", file).await)[..2], ["2 unchanged", "3 unchanged"]);
    let more = preview(&node, "contacts", "Primary Email\nida@example.com ::: new@example.com\n").await;
    assert_eq!(more["rows"][0]["changed"], json!(["email.1"]));

    import(&node, "c", "First Name,Last Name,Email\nNan,n/a,nan@example.com\n").await;
    assert_eq!(find(&node, "email=nan@example.com").await[0]["attributes"]["name"], "Nan");

    let file = "First Name,Middle Name,Email,Secondary Email\nAl,NULL,al@example.com,info@example.com\n\
        Bo,,bo@example.com,info@example.com\n";
    assert_eq!(import(&node, "b", file).await.1["imported"], 2);
    assert_eq!(find(&node, "email=al@example.com").await[0]["attributes"]["name"], "Al");
}

#[tokio::test]
async fn placeholders_and_reformatted_numbers_are_reported() {
    let node = start("[contacts]\nphone_region = 'DE'").await;
    let file = "customer;email;mobile\n(null);a@example.com;\n(null);b@example.com;\n20,577;;\n20578.0;;\n\
        ;;491713920010\n0;;\n88;c@example.com;\n88;d@example.com;\n88;e@example.com;\n";
    let (shown, applied) = import(&node, "a", file).await;
    assert_eq!((&applied["imported"], row_statuses(&shown)[5].as_str()), (&json!(5), "7 invalid required"));
    assert_warns(
        &shown,
        &[
            "rows 2, 3, 7: `customer` is ignored",
            "row 4: `customer` has thousands separators",
            "row 5: `customer` has decimal places",
            "row 6: `mobile` has no plus sign",
            "`88` has many email addresses",
        ],
    );
    for query in ["customer=20577", "customer=20578", "phone=%2B491713920010"] {
        assert_eq!(find(&node, query).await.len(), 1, "{query}");
    }
}

#[tokio::test]
async fn a_contact_of_a_removed_unit_does_not_stop_an_import() {
    let node = start("[privacy]\nseparate_units = true\n[unit.old]\ntitle = 'Old'").await;
    import(&node, "a", "email,name,unit\ncleo@example.com,Cleo,old\n").await;
    let active = node.ops_request("GET", "/v1/config").send().await;
    let rename = node.ops_request("PUT", "/v1/config").header("If-Match", &active.etag);
    rename.text(active.text.replace("[unit.old]", "[unit.renamed]")).send().await.ok_json();
    let (shown, applied) = import(&node, "b", "email,name\ncleo@example.com,Cleo Lang\n").await;
    assert_eq!(row_statuses(&shown), ["2 new"]);
    assert_eq!((&shown["rows"][0]["values"]["unit"], &applied["imported"]), (&json!("demo"), &json!(1)));
}

#[tokio::test]
async fn an_import_replaces_no_value_of_a_held_contact() {
    let node = start("").await;
    import(&node, "a", "email,name\nkim@example.com,Kim\nlou@example.com,Lou\n").await;
    let found = admin(&node, "GET", "/v1/contacts?email=kim@example.com").send().await.ok_json();
    let hold = json!({"contact_id": found["contacts"][0]["contact_id"], "reference": "LIT-1"});
    admin(&node, "POST", "/v1/admin/holds").json(&hold).send().await.ok_json();
    let (preview, _) = import(&node, "b", "email,name\nkim@example.com,Max\nlou@example.com,Louis\n").await;
    assert!(preview["rows"][0].to_string().contains("legal hold"), "{preview}");
    assert_eq!(row_statuses(&preview)[1], "3 changed");
    let rows =
        json!({"rows": [{"row": 2, "values": {"email": "kim@example.com", "name": "Max", "unit": "demo"}}]});
    let applied = apply(&node, "contacts", &preview, "c", &rows).await.ok_json();
    assert!(applied["rejected"].to_string().contains("legal hold"), "{applied}");
}

#[tokio::test]
async fn an_unreadable_address_or_a_missing_name_does_not_lose_the_row() {
    let node = start("").await;
    let file = "Customer,First Name,Organization Name,E-mail Address,Mobile Phone\n\
        ,Eve,,/o=ExchangeLabs/cn=eve,0049 171 3920012\n,Lu,#N/A,lu@example.com,+49 171 3920014 (privat)\n\
        ,Bo,Acme,bo@example.com,0171 3920015\n10 501,,Bäckerei Groß,,\n";
    let (shown, applied) = import(&node, "a", file).await;
    assert_eq!(applied["imported"], 4);
    assert_warns(
        &shown,
        &["row 2: a value of `email` is ignored", "row 4: a value of `mobile`", "phone_region"],
    );
    let (again, _) = import(&node, "b", "Email,Company\nbo@example.com,Acme\n").await;
    assert_eq!(row_statuses(&again), ["2 unchanged"]);
    for (query, name) in [
        ("phone=%2B491713920012", "Eve"),
        ("phone=%2B491713920014", "Lu"),
        ("email=bo@example.com", "Bo"),
        ("customer=10501", "Bäckerei Groß"),
    ] {
        assert_eq!(find(&node, query).await[0]["attributes"]["name"], name, "{query}");
    }
}
