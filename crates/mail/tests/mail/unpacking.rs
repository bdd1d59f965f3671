//! Content in containers, behind placeholders, in tables and without a charset.

use base64::Engine as _;
use base64::engine::general_purpose::STANDARD;
use holdfast_mail::{Contents, Email};
use proptest::prelude::*;
use proptest::sample::Index;

use crate::body;

const RTF: &str =
    r"{\rtf1\ansi\ansicpg1251{\fonttbl{\f0 Arial;}}{\*\generator x}\'c4\'e0 \u8364?\par a\cell b}";

fn attached(mime: &str, content: &[u8]) -> String {
    format!("Content-Type: {mime}\nContent-Transfer-Encoding: base64\n\n{}", STANDARD.encode(content))
}

/// The text, and each file's name and content as a download finds it.
fn text_and_files(raw: &str) -> (String, Vec<(String, Vec<u8>)>) {
    let body = Email::read(raw.as_bytes(), 0).body.expect("a readable email");
    let files = body.files.into_iter().map(|file| {
        let content = file.location.decode(raw[file.location.range.clone()].as_bytes());
        assert_eq!(content, file.location.find_in(raw.as_bytes()));
        (file.name.unwrap_or_default(), content.expect("the file is found again"))
    });
    (body.text, files.collect())
}

fn winmail(rtf: &str, file: &[u8]) -> Vec<u8> {
    let sized = |value: &[u8]| [&(value.len() as u32).to_le_bytes(), value].concat();
    let attribute = |id: u32, value: &[u8]| [&[1], &id.to_le_bytes()[..], &sized(value), &[0, 0]].concat();
    let property = |tag: u32, value: &[u8]| {
        [[1, tag, 1].map(u32::to_le_bytes).concat(), sized(value), vec![0; 3]].concat()
    };
    let name: Vec<u8> = "Schäden.txt\0".encode_utf16().flat_map(u16::to_le_bytes).collect();
    let rtf = compressed_rtf::compress_rtf(rtf).expect("ASCII text");
    [
        b"\x78\x9f\x3e\x22\0\0".to_vec(),
        attribute(0x9003, &property(0x1009_0102, &rtf)),
        attribute(0x9002, b""),
        attribute(0x8010, b"SCHADE~1.TXT\0"),
        attribute(0x800f, file),
        attribute(0x9005, &property(0x3707_001f, &name)),
    ]
    .concat()
}

/// With indefinite lengths and in chunks, as Outlook writes it. Kind 2 is signed, and 3 encrypted.
fn smime(kind: u8, content: &[u8]) -> Vec<u8> {
    let id = b"\x30\x80\x06\x09\x2a\x86\x48\x86\xf7\x0d\x01\x07";
    let chunks: Vec<u8> = content.chunks(100).flat_map(|it| [&[4, it.len() as u8], it].concat()).collect();
    [id, &[kind][..], b"\xa0\x80\x30\x80\x02\x01\x01\x31\x00", id, b"\x01\xa0\x80\x24\x80", &chunks, &[0; 12]]
        .concat()
}

/// A compound file. Its sectors are two allocation tables, two of directory entries, and the small streams.
fn outlook_msg(file: &[u8]) -> Vec<u8> {
    const END: u32 = u32::MAX - 1;
    let mut content = vec![0; 6 * 512];
    let mut put = |at: usize, bytes: &[u8]| content[at..at + bytes.len()].copy_from_slice(bytes);
    put(0, b"\xd0\xcf\x11\xe0");
    put(44, &[1, 2, 0, 4_096, 1, 1, END].map(u32::to_le_bytes).concat());
    put(512, &[END, END, 3, END, END].map(u32::to_le_bytes).concat());
    put(1_024, &END.to_le_bytes().repeat(8));
    let entries: [(&str, u32, u32, &[u8]); 6] = [
        ("Root Entry", END, 1, b""),
        ("__substg1.0_0037001E", 2, END, b"Parcel"),
        ("__substg1.0_1000001E", 3, END, b"Lost"),
        ("__attach_version1.0_#00000000", END, 4, b""),
        ("__substg1.0_3707001E", 5, END, b"a.zip"),
        ("__substg1.0_37010102", END, END, file),
    ];
    for (id, (name, sibling, child, value)) in entries.into_iter().enumerate() {
        let at = 1_536 + 128 * id;
        let start = if id == 0 { 4 } else { id as u32 };
        put(at, &name.encode_utf16().flat_map(u16::to_le_bytes).collect::<Vec<_>>());
        put(at + 68, &[END, sibling, child].map(u32::to_le_bytes).concat());
        put(at + 116, &[start, value.len() as u32].map(u32::to_le_bytes).concat());
        put(2_560 + 64 * id, value);
    }
    content
}

#[test]
fn a_saved_outlook_email_yields_its_text_and_files() {
    let (text, files) =
        text_and_files(&attached("application/octet-stream; name=a.msg", &outlook_msg(b"PK")));
    assert!(text.ends_with("Subject: Parcel\n\nLost"), "{text}");
    assert_eq!(files, [("a.msg".to_owned(), outlook_msg(b"PK")), ("a.zip".to_owned(), b"PK".to_vec())]);
}

#[test]
fn a_file_next_to_a_credential_needs_no_unpacking() {
    let key = format!("hk_{}", "0123456789abcdef".repeat(4));
    let raw = format!("Content-Type: message/rfc822\n\nSubject: {key}\nContent-Type: image/png\n\nphoto");
    let files = Email::read(raw.as_bytes(), 0).body.unwrap().files;
    assert_eq!(files.iter().map(|it| &raw[it.location.range.clone()]).collect::<Vec<_>>(), ["photo"]);
}

#[test]
fn containers_within_each_other_yield_their_text_and_files() {
    let tnef = attached("application/octet-stream", &winmail(RTF, b"crack\r\n"));
    let file = ("Schäden.txt".to_owned(), b"crack\r\n".to_vec());
    let signed = attached("application/pkcs7-mime", &smime(2, tnef.as_bytes()));
    assert_eq!(text_and_files(&signed), ("Да €\na\tb".to_owned(), vec![file.clone()]));
    let inner =
        [b"Subject: Parcel\nContent-Type: application/ms-tnef\n\n".to_vec(), winmail(RTF, &file.1)].concat();
    let (text, files) = text_and_files(&attached("message/rfc822; name=page.html", &inner));
    assert!(text.ends_with("Subject: Parcel\n\nДа €\na\tb"), "{text}");
    assert_eq!(files, [("page.html.eml".to_owned(), inner), file]);
    let (_, files) = text_and_files(&attached("application/pkcs7-mime; name=a.pdf.p7m", &smime(2, b"%PDF-")));
    assert_eq!(files[1], ("a.pdf".to_owned(), b"%PDF-".to_vec()));
}

#[test]
fn what_cannot_be_unpacked_is_kept_as_a_file() {
    for (mime, name, content) in [
        ("application/pkcs7-mime", "smime.p7m", smime(3, b"secret")),
        ("application/ms-tnef", "winmail.dat", winmail(RTF, b"x")[..40].to_vec()),
        ("message/rfc822", "message.eml", b"Content-Type: message/rfc822\n\n".repeat(500)),
    ] {
        let (_, files) = text_and_files(&attached(mime, &content));
        assert!(files.len() <= 5 && files[0] == (name.to_owned(), content), "{name}");
    }
}

#[test]
fn no_unpacked_text_or_file_keeps_a_credential() {
    let key = format!("hk_{}", "0123456789abcdef".repeat(4));
    for content in [
        winmail(&key, key.as_bytes()),
        [winmail(&key, b""), b"damaged".to_vec()].concat(),
        smime(2, attached("text/plain; name=key.txt", key.as_bytes()).as_bytes()),
    ] {
        let direct = attached("application/octet-stream", &content);
        for (text, files) in
            [text_and_files(&attached("message/rfc822", direct.as_bytes())), text_and_files(&direct)]
        {
            assert!(files.is_empty() && text.contains("[removed]") && !text.contains("hk_"), "{text}");
        }
    }
}

#[test]
fn a_saved_email_is_read_in_any_encoding_and_with_any_line_ends() {
    let email = format!(
        "From: jo@example.com\nContent-Type: multipart/mixed; boundary=b\n\n--b\n\nGrüße\n--b\n{}\n--b--\n",
        attached("image/png; name=a.png", b"photo")
    );
    for line_end in ["\n", "\r\n", "\r", "\r\r\n"] {
        for start in ["", "\u{feff}", line_end] {
            let text = format!("{start}{}", email.replace('\n', line_end));
            let marked = format!("\u{feff}{}", text.trim_start_matches('\u{feff}'));
            let utf16 = |unit: fn(u16) -> [u8; 2]| marked.encode_utf16().flat_map(unit).collect::<Vec<_>>();
            let unencoded = format!("Content-Type: message/rfc822\n\n{text}");
            let encoded = [text.clone().into_bytes(), utf16(u16::to_le_bytes), utf16(u16::to_be_bytes)]
                .map(|content| attached("application/octet-stream; name=a.eml", &content));
            for (shown, files) in encoded.iter().chain([&unencoded]).map(|raw| text_and_files(raw)) {
                assert!(shown.ends_with("From: jo@example.com\n\nGrüße"), "{text:?}: {shown}");
                assert_eq!(files[1..], [("a.png".to_owned(), b"photo".to_vec())], "{text:?}");
            }
        }
    }
}

#[test]
fn an_attached_email_that_cannot_be_read_leaves_a_notice() {
    for content in [&b"\xff\xfe\0\0F\0\0\0"[..], b"Content-Type: multipart/mixed\n\nText", b"\x1f\x8b\x08"] {
        assert!(
            text_and_files(&attached("message/rfc822", content)).0.ends_with("could not be read."),
            "{content:?}"
        );
    }
}

#[test]
fn the_contents_of_a_container_omit_no_file() {
    let key = format!("hk_{}", "0123456789abcdef".repeat(4));
    let program = attached("application/octet-stream; name=a.exe", b"MZ");
    for (email, names, has_unread_part) in [
        ("Subject: Text\n\nHello".to_owned(), vec![], false),
        (attached("application/pkcs7-signature; name=smime.p7s", &smime(3, b"")), vec![], false),
        (attached("message/rfc822", program.as_bytes()), vec!["a.exe"], false),
        (attached("application/pkcs7-signature; name=a.exe", b"MZ"), vec!["a.exe"], false),
        (attached("application/octet-stream; name=a.exe", key.as_bytes()), vec!["a.exe"], false),
        (attached("application/ms-tnef", &winmail(RTF, b"x")), vec!["Schäden.txt"], false),
        (
            attached("application/octet-stream; name=a.msg", &outlook_msg(b"PK")),
            vec!["a.zip", "a.msg"],
            false,
        ),
        (format!("Content-Type: multipart/mixed\n\n{program}"), vec![], true),
        ("Content-Type: message/rfc822\n\n".repeat(4) + &program, vec![""], true),
    ] {
        let contents = Contents::read("a.EML ", email.as_bytes());
        let found: Vec<_> = contents.files.iter().map(|it| it.name.as_str()).collect();
        assert_eq!((found, contents.has_unread_part), (names, has_unread_part), "{email}");
    }
}

#[test]
fn html_is_read_if_it_says_more_or_has_a_table() {
    let table =
        "<table><tr><td><table><tr><th><th><p>Price</p><th>Tax<tr><td><p>Lamp</p><td><td>2</table></table>";
    for (plain, html, expected) in [
        ("This email needs an HTML viewer.", "Cancel order 7", "Cancel order 7"),
        ("Voir en ligne", "Cancel order 7", "Voir en ligne\n\nCancel order 7"),
        ("*Cancel* order 7", "<b>Cancel</b> order 7", "*Cancel* order 7"),
        ("Hi\nPrice\nTax\nLamp\n2", &format!("Hi{table}"), "Hi\n\tPrice\tTax\nLamp\t\t2"),
    ] {
        let parts = format!("--b\n\n{plain}\n--b\nContent-Type: text/html\n\n{html}\n--b--");
        assert_eq!(body("Content-Type: multipart/alternative; boundary=b\n", parts).text, expected);
    }
}

#[test]
fn a_declared_charset_is_used_and_a_missing_one_is_detected() {
    let russian = "Здравствуйте, где мой заказ? Он не пришёл.";
    for (label, actual, text) in [
        ("us-ascii", "utf-8", "Grüße"),
        ("unknown-8bit", "utf-8", "我的订单在哪里"),
        ("unknown-8bit", "windows-1251", russian),
        ("us-ascii", "koi8-r", russian),
        ("us-ascii", "iso-8859-2", "Dzień dobry, przesyłka została uszkodzona, proszę o zwrot pieniędzy."),
        ("unknown-8bit", "gbk", "你好，请问我的订单什么时候发货？"),
        ("us-ascii", "iso-2022-jp", "注文した商品"),
        ("iso-8859-1", "iso-8859-1", "Það kostar £5, ¿sí? 3 m³"),
    ] {
        let bytes = encoding_rs::Encoding::for_label(actual.as_bytes()).unwrap().encode(text).0;
        assert_eq!(body(&format!("Content-Type: text/plain; charset={label}\n"), bytes).text, text);
    }
}

proptest! {
    #[test]
    fn a_mutated_saved_email_is_read_and_all_its_files_are_found(
        edits in prop::collection::vec((1..600_usize, prop_oneof![0..8_u32, any::<u32>()]), 0..24),
        length in 0..12_000_usize,
    ) {
        let mut content = outlook_msg(b"x");
        for (at, number) in edits {
            content[4 * at..4 * at + 4].copy_from_slice(&number.to_le_bytes());
        }
        content.truncate(length);
        text_and_files(&attached("application/octet-stream; name=a.msg", &content));
    }

    #[test]
    fn a_mutated_container_is_read_and_all_its_files_are_found(
        rtf in r"(\\(u|uc|ansicpg|par|pict|'|\*)-?[0-9a-f]{0,11}|[{}\\ a\xe9]){0,12}",
        is_signed: bool,
        edits in prop::collection::vec(any::<(Index, u8)>(), 0..4),
        cut in prop::option::weighted(0.2, any::<Index>()),
    ) {
        let mut content = if is_signed { smime(2, b"Content-Type: image/png\n\nx") } else { winmail(&rtf, b"x") };
        for (at, byte) in edits {
            *at.get_mut(&mut content) = byte;
        }
        content.truncate(cut.map_or(usize::MAX, |at| at.index(content.len())));
        text_and_files(&attached("application/octet-stream", &content));
    }
}
