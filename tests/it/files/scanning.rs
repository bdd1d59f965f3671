//! The virus scanner gets each file inside a container, because it may be unable to unpack that itself.

use base64::Engine as _;
use base64::engine::general_purpose::STANDARD;
use tokio::io::{AsyncReadExt as _, AsyncWriteExt as _};
use tokio::net::TcpListener;

use super::files_below;
use crate::support::Customer;
use crate::support::node::{NodePlan, center};

const INFECTED: &[u8] = b"A virus";

pub async fn mock_clamd(clamd: TcpListener, is_infected: fn(&[u8]) -> bool) {
    while let Ok((mut wire, _)) = clamd.accept().await {
        let (mut content, _) = (Vec::new(), wire.read_exact(&mut [0; b"zINSTREAM\0".len()]).await);
        while let Ok(length @ 1..) = wire.read_u32().await {
            let _ = (&mut wire).take(length.into()).read_to_end(&mut content).await;
        }
        let verdict = if is_infected(&content) { "stream: Test FOUND\0" } else { "stream: OK\0" };
        let _ = wire.write_all(verdict.as_bytes()).await;
    }
}

/// An email with a clean file, followed by this one.
fn email_with_file(name: &str, mime: &str, content: &[u8]) -> Vec<u8> {
    let boundary = name.replace('.', "-");
    let part = |name: &str, mime: &str, content: &[u8]| {
        format!(
            "--{boundary}\r\nContent-Type: {mime}; name={name}\r\nContent-Transfer-Encoding: base64\r\n\r\n{}\r\n",
            STANDARD.encode(content)
        )
    };
    format!(
        "From: cleo@example.org\r\nContent-Type: multipart/mixed; boundary={boundary}\r\n\r\n{}{}--{boundary}--\r\n",
        part("clean.txt", "text/plain", b"A receipt"),
        part(name, mime, content)
    )
    .into_bytes()
}

/// A `winmail.dat` with one text file.
fn winmail(content: &[u8]) -> Vec<u8> {
    let attribute = |id: u32, value: &[u8]| {
        let length = u32::try_from(value.len()).expect("a short value");
        [&[2], &id.to_le_bytes()[..], &length.to_le_bytes(), value, &[0, 0]].concat()
    };
    let signature = b"\x78\x9f\x3e\x22\0\0".to_vec();
    [signature, attribute(0x9002, b""), attribute(0x8010, b"A.TXT\0"), attribute(0x800f, content)].concat()
}

/// The names and bytes of containers with this file.
fn containers(file: &[u8]) -> [(&'static str, Vec<u8>); 4] {
    let saved = email_with_file("a.txt", "text/plain", file);
    [
        ("nested.eml", email_with_file("inner.eml", "application/octet-stream", &saved)),
        ("outlook.eml", email_with_file("winmail.dat", "application/ms-tnef", &winmail(file))),
        ("winmail.dat", winmail(file)),
        ("saved.eml", saved),
    ]
}

#[tokio::test]
async fn a_container_is_rejected_if_the_scanner_rejects_a_file_in_it() {
    let clamd = TcpListener::bind("127.0.0.1:0").await.expect("a port");
    let address = clamd.local_addr().expect("an address").to_string();
    let service = "[service.any]\nunit = 'demo'\nqueue = 'support'\nfiles = { types = ['*/*'] }\n";
    let test = async {
        let node = NodePlan::new()
            .env("HOLDFAST_FILES__SCANNER", &address)
            .center(&(center() + service))
            .start()
            .await;
        let customer = Customer::create(&node, "any").await;
        let upload = |name: &str, content: Vec<u8>| {
            customer.request("POST", &format!("/files?name={name}")).body(content).send()
        };
        for (name, content) in containers(INFECTED) {
            assert_eq!(upload(name, content).await.error_code(), "file_harmful", "{name}");
        }
        assert!(
            files_below(&node.data_dir().join("files")).is_empty(),
            "a rejected container must leave no file"
        );
        for (name, content) in containers(b"A letter") {
            let path = format!("/files/{}", upload(name, content).await.ok_json()["seq"]);
            assert_eq!(customer.request("GET", &path).send().await.ok_json()["scanned"], true, "{name}");
        }
    };
    // This scanner unpacks nothing, so it finds the virus only in the file itself.
    tokio::select! {
        () = test => {}
        () = mock_clamd(clamd, |file| file == INFECTED) => panic!("the scanner stopped"),
    }
}
