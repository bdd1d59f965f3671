//! Tests of converting the data set, and of reading and writing corpus files.

use super::*;

const DATASET: &str = r#"{
  "b": {"start":"x","prompt":"p","messages":[
    [{"text":"Hello","timestamp":"2018-05-02T19:38:15Z","sender":"s1"},
     {"text":" ","timestamp":"2018-05-02T19:38:16Z","sender":"s1"}],
    [{"text":"whats up","timestamp":"2018-05-02T19:38:29Z","sender":"s2"}]]},
  "a": {"messages":[[{"text":"anyone?","timestamp":"2018-05-02T19:38:15Z","sender":"s9"}]]},
  "c": {"messages":[]}
}"#;

#[test]
fn the_data_set_is_converted_to_turns_with_sides_and_times() {
    let conversations = convert(DATASET.as_bytes()).unwrap();
    let turn = |side, at_ms, text: &str| Turn { side, at_ms, text: text.into() };
    assert_eq!(
        conversations,
        [
            Conversation {
                id: "b".into(),
                turns: vec![turn(Side::Customer, 0, "Hello"), turn(Side::Agent, 14_000, "whats up")],
            },
            Conversation { id: "a".into(), turns: vec![turn(Side::Customer, 0, "anyone?")] },
        ]
    );
}

#[test]
fn a_corpus_round_trips_and_can_be_read_in_part() {
    let folder = tempfile::tempdir().unwrap();
    let path = folder.path().join("corpus.jsonl");
    let conversations = convert(DATASET.as_bytes()).unwrap();
    write(&path, &conversations).unwrap();
    assert_eq!(read(&path, 10).unwrap(), conversations);
    assert_eq!(read(&path, 1).unwrap(), conversations[..1]);
}

#[test]
fn an_invalid_corpus_is_rejected_with_its_line_number() {
    let folder = tempfile::tempdir().unwrap();
    let path = folder.path().join("corpus.jsonl");
    std::fs::write(&path, "{\"id\":\"x\",\"turns\":[]}\n{\"id\":7}\n").unwrap();
    assert!(read(&path, 10).unwrap_err().to_string().contains("line 2"));
    assert!(read(&folder.path().join("none"), 1).unwrap_err().to_string().contains("cargo xtask corpus"));
    assert!(convert(&b"[]"[..]).is_err());
}

#[test]
fn common_json_and_csv_variants_are_accepted() {
    let folder = tempfile::tempdir().unwrap();
    let path = folder.path().join("corpus");
    let read = |text: &str| {
        std::fs::write(&path, text).unwrap();
        read(&path, 9).map_err(|error| format!("{error:#}"))
    };
    let turn = |side, at_ms, text: &str| Turn { side, at_ms, text: text.into() };
    let turns =
        vec![turn(Side::Customer, 0, "Où est mon colis ?"), turn(Side::Agent, 800, "One moment; please")];
    let wanted = Ok(vec![Conversation { id: "7".into(), turns }]);
    let line = r#"{"id":"7","turns":[{"side":"customer","at_ms":0,"text":"Où est mon colis ?"},{"side":"agent","at_ms":800,"text":"One moment; please"}]}"#;
    for text in [
        format!("\u{feff}{line}\r\n\r\n"),
        format!("# mine\n{line},\n"),
        format!("[\n{line}\n]\n"),
        line.replace(",", ",\n "),
        line.replace("800", "\"800\"").replace("\"agent\"", "\"Agent \""),
        "conversation,side,at_ms,text\n7,customer,0,Où est mon colis ?\n7,agent,800,One moment; please\n".to_owned(),
        "sep=;\r\nID;Side;At_ms;Text\r\n7;Customer;0;Où est mon colis ?\r\n7;Agent;800.0;\"One moment; please\"\r\n;;;\r\n"
            .to_owned(),
    ] {
        assert_eq!(read(&text), wanted, "{text}");
    }
    for (text, expected) in [
        (line.replace("customer", "costumer"), "line 1 is not a conversation: invalid side `costumer`"),
        ("id,side,text\n7,customer,a\n7,anget,b\n".to_owned(), "line 3: invalid side `anget`"),
        ("Hello there\n".to_owned(), "is neither JSON lines nor a table with the columns"),
    ] {
        let error = read(&text).unwrap_err();
        assert!(error.contains(expected), "{error}");
    }
}
