//! Tests of body and parameter parsing, and of trusted proxies.

use axum::http::{HeaderMap, HeaderName, HeaderValue};
use holdfast_api_types::bodies::{Create, Send};
use holdfast_api_types::errors::{Code, Problem};
use holdfast_base::types::Time;

use super::address::TrustedProxies;
use super::body::parse;
use super::params::Params;

#[test]
fn a_missing_field_is_named() {
    let problem = parse::<Create>(b"{}").unwrap_err();
    assert_eq!((problem.code, problem.field.as_deref()), (Code::MalformedJson, Some("service")));
}

#[test]
fn a_misspelt_field_is_named() {
    let problem = parse::<Send>(br#"{"text":"hi","aftr":3}"#).unwrap_err();
    assert_eq!(problem.field.as_deref(), Some("aftr"));
}

#[test]
fn a_field_of_the_wrong_type_is_named_with_its_position() {
    let problem = parse::<Create>(b"{\"service\":\"s\",\n\"data\":{\"customer.a\":1}}").unwrap_err();
    assert_eq!(problem.field.as_deref(), Some("data.customer.a"));
    assert_eq!(problem.position.map(|(line, _)| line), Some(2));
}

#[test]
fn invalid_json_trailing_text_and_invalid_utf8_are_rejected() {
    assert_eq!(parse::<Send>(b"{\"text\":").unwrap_err().code, Code::MalformedJson);
    assert_eq!(parse::<Send>(b"{\"text\":\"a\"} more").unwrap_err().code, Code::MalformedJson);
    assert_eq!(parse::<Send>(b"{\"text\":\"\xff\"}").unwrap_err().code, Code::MalformedUtf8);
    assert_eq!(parse::<Send>(b"{\"text\":\"\\ud800\"}").unwrap_err().code, Code::MalformedJson);
}

#[test]
fn an_invalid_parameter_is_named() {
    let params = read("from=x&to=yesterday").unwrap();
    assert_eq!(params.resume_seq().unwrap_err().field.as_deref(), Some("from"));
    let problem = params.time("to").unwrap_err();
    assert_eq!(problem.field.as_deref(), Some("to"));
    assert!(problem.detail.contains("`yesterday` is not a time"), "{}", problem.detail);
    assert_eq!(Params::default().resume_seq().unwrap().0, 0);
}

fn read(query: &str) -> Result<Params, Problem> {
    let known = ["from", "to", "agent", "service", "contact.KEY"];
    Params::parse(query, &known.map(ToOwned::to_owned))
}

#[test]
fn a_value_has_one_decoding_that_keeps_a_plus_and_one_that_makes_it_a_space() {
    for (query, typed, form) in [
        ("contact.phone=+31+20", "+31+20", " 31 20"),
        ("contact.phone=%2B31%2020", "+31 20", "+31 20"),
        ("contact.phone=Lou+Bega", "Lou+Bega", "Lou Bega"),
        ("Contact.phone=z%C3%BCrich", "zürich", "zürich"),
    ] {
        let params = read(query).unwrap();
        let given: Vec<_> = params.with_prefix("contact.").collect();
        assert_eq!(given.len(), 1, "{query}");
        assert_eq!(
            (given[0].0, &*given[0].1.literal, &*given[0].1.form_decoded),
            ("phone", typed, form),
            "{query}"
        );
    }
}

#[test]
fn a_misspelled_parameter_is_rejected_and_an_unknown_one_is_ignored() {
    for (query, field, expected) in [
        ("sevrice=x", "sevrice", "unknown parameter `sevrice`; did you mean `service`?"),
        ("contakt.mail=x", "contakt.mail", "did you mean `contact.KEY`?"),
        ("contact=x", "contact", "did you mean `contact.KEY`?"),
        ("contact_email=x", "contact_email", "did you mean `contact.KEY`?"),
    ] {
        let problem = read(query).unwrap_err();
        assert_eq!((problem.code, problem.field.as_deref()), (Code::MalformedQuery, Some(field)), "{query}");
        assert!(problem.detail.contains(expected), "{query}: {}", problem.detail);
    }
    let params = read("AGENT=kim&agent=lou&service=&_=1766534400&colour=red&t=1").unwrap();
    assert_eq!((params.text("agent"), params.text("service")), (Some("lou"), None));
}

#[test]
fn common_time_formats_are_accepted() {
    let noon = Time(1_801_828_800_000);
    for text in [
        "2027-02-05T12:00:00Z",
        "2027-02-05t12:00:00z",
        "2027-02-05 12:00",
        "2027-02-05 12:00 UTC",
        "2027-02-05T12:00:00.000",
        "2027-02-05T13:00:00+01:00",
        "2027-02-05T13:00+0100",
    ] {
        assert_eq!(read(&format!("from={text}")).unwrap().time("from").unwrap(), Some(noon), "{text}");
    }
    let day = read("from=2027-02-05&to=2027-02-05").unwrap();
    let from = day.time("from").unwrap().unwrap();
    let to = day.time_in("to", &jiff::tz::TimeZone::UTC, true).unwrap().unwrap();
    assert_eq!((to.since(from), noon.since(from)), (86_400_000, 43_200_000), "a date must span a whole day");
}

fn client_address(peer: &str, headers: &[(&'static str, &'static str)]) -> String {
    let proxies = ["10.0.0.0/8", "2001:db8:1::/48", "127.0.0.1/32"].map(|network| network.parse().unwrap());
    let headers =
        headers.iter().map(|(name, value)| (HeaderName::from_static(name), HeaderValue::from_static(value)));
    let mut given = HeaderMap::new();
    headers.for_each(|(name, value)| {
        given.append(name, value);
    });
    TrustedProxies::new(proxies.into()).client_address(peer.parse().unwrap(), &given).to_string()
}

#[test]
fn only_trusted_proxies_may_forward_a_client_address() {
    const PLAIN: &str = "x-forwarded-for";
    assert_eq!(client_address("192.0.2.9", &[(PLAIN, "198.51.100.1")]), "192.0.2.9");
    assert_eq!(client_address("10.0.0.1", &[]), "10.0.0.1");
    assert_eq!(client_address("10.0.0.1", &[(PLAIN, "198.51.100.1")]), "198.51.100.1");
    assert_eq!(
        client_address("::ffff:10.0.0.1", &[(PLAIN, "198.51.100.1")]),
        "198.51.100.1",
        "peer mapped to IPv6"
    );
    // Each proxy appends an address, so forged entries are on the left.
    assert_eq!(
        client_address("10.0.0.1", &[(PLAIN, "127.0.0.1, 1.1.1.1,198.51.100.1, 10.0.0.7")]),
        "198.51.100.1"
    );
    assert_eq!(client_address("10.0.0.1", &[(PLAIN, "1.1.1.1"), (PLAIN, "198.51.100.1")]), "198.51.100.1");
    assert_eq!(
        client_address("10.0.0.1", &[(PLAIN, "10.0.0.8, 10.0.0.7")]),
        "10.0.0.8",
        "expected the first hop when all hops are trusted"
    );
    assert_eq!(client_address("10.0.0.1", &[(PLAIN, "198.51.100.1:5123")]), "198.51.100.1");
    assert_eq!(client_address("10.0.0.1", &[(PLAIN, "[2001:db8::7]:5123")]), "2001:db8::7");
    assert_eq!(
        client_address("10.0.0.1", &[(PLAIN, "198.51.100.1, unknown")]),
        "10.0.0.1",
        "the search must stop at an obfuscated hop"
    );
    assert_eq!(client_address("10.0.0.1", &[(PLAIN, "198.51.100.1, unknown, 10.0.0.7")]), "10.0.0.7");
}

#[test]
fn the_forwarded_header_is_read_and_conflicting_headers_are_ignored() {
    const NAMED: &str = "forwarded";
    assert_eq!(
        client_address("10.0.0.1", &[(NAMED, "for=198.51.100.1;proto=https;by=10.0.0.1")]),
        "198.51.100.1"
    );
    let chain = "for=1.1.1.1, proto=https; For=\"[2001:db8::7]:4711\", for=10.0.0.7";
    assert_eq!(client_address("2001:db8:1::5", &[(NAMED, chain)]), "2001:db8::7");
    assert_eq!(client_address("10.0.0.1", &[(NAMED, "for=198.51.100.1, for=_hidden")]), "10.0.0.1");
    let both = |other| client_address("10.0.0.1", &[("x-forwarded-for", "198.51.100.1"), (NAMED, other)]);
    assert_eq!(both("for=198.51.100.1"), "198.51.100.1");
    assert_eq!(both("for=203.0.113.5"), "10.0.0.1");
}

#[test]
fn retry_after_is_rounded_up_to_seconds() {
    use axum::response::IntoResponse as _;
    let response = Problem::retry_after(Code::Busy, 1_200).into_response();
    assert_eq!(response.status(), 503);
    assert_eq!(response.headers()["retry-after"], "2");
    assert_eq!(response.headers()["content-type"], "application/problem+json");
}
