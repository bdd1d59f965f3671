//! The stored form of summaries, and the numbers of measures. Existing lines never change.

use holdfast_statistics::aggregate::Summary;
use holdfast_statistics::reports::Measure;

use super::agent_time;
use super::script::run_script;

const SERVICE: &str = r#"async = true
dispositions = ["solved"]
next_reply = "5s"
flow = "main"
[flow]
main = [{ step = "bot", bot = "robin" }, { step = "agent", queue = "support" }]"#;

const SCRIPT: &str = "0 customer starts I am Cleo Miller; 1 robin replies agent; 5 eve answers; 7 eve says;
    8 eve consults adam; 9 adam helps; 12 customer says; 20 eve shares; 21 eve tags vip; 22 eve parks;
    30 eve pulls; 31 customer rates 5; 40 customer closes; 45 eve concludes solved";

const GOLDEN: &str = include_str!("golden.txt");

#[track_caller]
fn expect_lines(lines: &[String]) {
    let is_missing = |line: &&str| !GOLDEN.lines().any(|known| known == *line);
    let missing: Vec<&str> = lines.iter().map(String::as_str).filter(is_missing).collect();
    assert!(missing.is_empty(), "golden.txt lacks:\n{}", missing.join("\n"));
}

#[test]
fn summaries_keep_their_stored_form() {
    let conversation = run_script(SERVICE, SCRIPT).0.summary;
    let day = agent_time::figures("0 in; 5 pause lunch; 10 ready; 20 offer 1; 30 engage 1", 60).0.summary;
    let lines = [("agent_day", day), ("conversation", conversation)].map(|(name, summary)| {
        let bytes = summary.encode();
        assert_eq!(Summary::decode(&bytes), Ok(summary));
        assert!(!String::from_utf8_lossy(&bytes).contains("Cleo"));
        format!("{name} {}", bytes.iter().map(|byte| format!("{byte:02x}")).collect::<String>())
    });
    expect_lines(&lines);
}

#[test]
fn measures_keep_their_numbers_and_names() {
    let line =
        |it: &Measure| format!("{} {}{}", it.number(), it.name(), if it.is_maximum() { " max" } else { "" });
    expect_lines(&Measure::ALL.iter().map(line).collect::<Vec<_>>());
    let numbered = GOLDEN.lines().filter(|line| line.starts_with(|first: char| first.is_ascii_digit()));
    assert_eq!(numbered.count(), Measure::ALL.len(), "a measure was removed");
}
