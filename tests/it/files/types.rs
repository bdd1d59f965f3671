//! Files of the default types are accepted as programs save them, and programs are not accepted under their
//! names.

use crate::support::Customer;
use crate::support::node::{NodePlan, center};

const DOCX: &str = "application/vnd.openxmlformats-officedocument.wordprocessingml.document";
const REJECTION_CODE: &str = "file_type";

/// A compound file whose directory follows its content, as in all but the smallest documents.
fn compound_file(streams: &[&str]) -> Vec<u8> {
    let mut file = b"\xd0\xcf\x11\xe0\xa1\xb1\x1a\xe1".to_vec();
    file.resize(512 * 300, 0);
    for (name, kind) in [("Root Entry", 5)].into_iter().chain(streams.iter().map(|name| (*name, 2))) {
        let mut entry: Vec<u8> = name.encode_utf16().flat_map(u16::to_le_bytes).collect();
        let length = u8::try_from(entry.len() + 2).expect("a short name");
        entry.resize(128, 0);
        (entry[64], entry[66]) = (length, kind);
        file.extend(entry);
    }
    file
}

fn utf16(text: &str, encode: fn(u16) -> [u8; 2]) -> Vec<u8> {
    text.encode_utf16().flat_map(encode).collect()
}

fn iso_media(brand: &str) -> Vec<u8> {
    format!("\0\0\0\x18ftyp{brand}\0\0\0\0{brand}mif1\0\0\0\x08free").into_bytes()
}

fn zip(first_entry: &str) -> Vec<u8> {
    [b"PK\x03\x04", &[0; 26][..], first_entry.as_bytes()].concat()
}

fn documents() -> Vec<(&'static str, Vec<u8>, &'static str)> {
    vec![
        ("letter.doc", compound_file(&["1Table", "WordDocument"]), "application/msword"),
        ("parts.xls", compound_file(&["Workbook"]), "application/vnd.ms-excel"),
        ("no-extension", compound_file(&["Book"]), "application/vnd.ms-excel"),
        ("talk.pps", compound_file(&["PowerPoint Document"]), "application/vnd.ms-powerpoint"),
        ("protected.docx", compound_file(&["EncryptionInfo", "EncryptedPackage"]), DOCX),
        ("installer.doc", compound_file(&["Binary"]), REJECTION_CODE),
        ("letter.docx", zip("[Content_Types].xml"), DOCX),
        ("renamed.doc", zip("[Content_Types].xml _rels/.rels word/document.xml"), DOCX),
        ("archive.doc", zip("setup.exe"), REJECTION_CODE),
        (
            "letter.odt",
            zip("mimetypeapplication/vnd.oasis.opendocument.text"),
            "application/vnd.oasis.opendocument.text",
        ),
        ("wordpad.doc", br"{\rtf1\ansi Dear Sir}".into(), "application/msword"),
        ("export.xls", b"<html><body><table><tr><td>1".into(), "application/vnd.ms-excel"),
        ("page.xls", b"<html><script>run()</script><table>".into(), REJECTION_CODE),
        ("scan.pdf", b"\xef\xbb\xbf\r\n%PDF-1.4\n\0".into(), "application/pdf"),
        ("mailed.pdf", [&[0; 2_000][..], b"%PDF-1.7\n"].concat(), "application/pdf"),
        ("program.pdf", [b"MZ\x90\0", &[0; 2_000][..], b"%PDF-1.7\n"].concat(), REJECTION_CODE),
    ]
}

fn texts_and_media() -> Vec<(&'static str, Vec<u8>, &'static str)> {
    vec![
        ("excel.csv", utf16("\u{feff}Name\tOrt\r\nJörg\t東京\r\n", u16::to_le_bytes), "text/csv"),
        ("bcp.csv", utf16("Name;Ort\r\nJörg;Köln\r\n", u16::to_le_bytes), "text/csv"),
        ("java.txt", utf16("Привет, мир\n", u16::to_be_bytes), "text/plain"),
        ("windows.csv", b"J\xf6rg;\x80 5\r\n\x1a".into(), "text/csv"),
        ("shift-jis.txt", b"\x93\x8c\x8b\x9e\r\n".into(), "text/plain"),
        ("parts.csv", b"MZ-100;2\nMZ-200;1\n".into(), "text/csv"),
        ("cars.csv", b"BMW;320\n".into(), "text/csv"),
        ("shop.csv", b"id,description\n1,<html><b>New</b></html>\n".into(), "text/csv"),
        ("error.txt", b"<?xml version=\"1.0\"?><error/>".into(), "text/plain"),
        ("terminal.log", b"downloading the update |\x08/ and installing it now\n\0\0\0".into(), "text/plain"),
        ("page.txt", b"<html><script>run()</script>".into(), REJECTION_CODE),
        ("program.txt", b"MZ\x90\0\x03\0\0\0\x04\0\0\0".into(), REJECTION_CODE),
        ("iphone.heic", iso_media("heic"), "image/heif"),
        ("burst.heic", iso_media("hevc"), "image/heif"),
        ("android.3gp", iso_media("3gp4"), "video/3gpp"),
        ("camera.mp4", iso_media("XAVC"), "video/mp4"),
        ("voice.awb", b"#!AMR-WB\n\x04\0".into(), "audio/amr-wb"),
        ("voicemail.mp3", b"\xff\xe3\x18\xc4\0\0".into(), "audio/mpeg"),
    ]
}

#[tokio::test]
async fn files_are_recognized_as_programs_save_them() {
    let node = NodePlan::new().center(&(center() + "\n[service.support.files]\ncount = 100\n")).start().await;
    let customer = Customer::create(&node, "support").await;
    for (name, content, expected) in documents().into_iter().chain(texts_and_media()) {
        let answer = customer.request("POST", &format!("/files?name={name}")).body(content).send().await;
        if expected == REJECTION_CODE {
            assert_eq!(answer.error_code(), REJECTION_CODE, "{name}");
            continue;
        }
        assert_eq!(answer.status, 200, "{name}: {}", answer.text);
        let link =
            customer.request("GET", &format!("/files/{}", answer.json()["seq"])).send().await.ok_json();
        assert_eq!(link["mime"], expected, "{name}");
    }
}

#[tokio::test]
async fn a_saved_email_is_rejected_with_any_of_its_files() {
    let email = |name: &str, base64: &str| {
        format!(
            "Content-Type: application/pdf; name={name}\r\nContent-Transfer-Encoding: base64\r\n\r\n{base64}"
        )
    };
    let program = email("a.exe", "TVqQAAMAAAAEAAAA");
    let node = NodePlan::new().start().await;
    let customer = Customer::create(&node, "support").await;
    let upload =
        async |content: Vec<u8>| customer.request("POST", "/files?name=a.eml").body(content).send().await;
    upload(email("a.pdf", "JVBERi0xLjcK").into_bytes()).await.ok_json();
    for content in [
        utf16(&format!("\u{feff}{program}"), u16::to_le_bytes),
        format!("Content-Type: message/rfc822\r\n\r\n{program}").into_bytes(),
        ("Content-Type: message/rfc822\r\n\r\n".repeat(9) + &program).into_bytes(),
        program.into_bytes(),
    ] {
        assert_eq!(upload(content).await.error_code(), REJECTION_CODE);
    }
}
