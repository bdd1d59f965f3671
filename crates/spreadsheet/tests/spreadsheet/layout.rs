//! Encodings, separators, headers and row numbers.

use holdfast_spreadsheet::{Encoding, FILE_BYTES_MAX, Kind, Options, ROWS_MAX, read};

use super::{causes, describe_rows, sheet, utf16};

const PLAIN: &str = "name,nick,queues\nzoe,Zoë Groß,\"sales, support\"\njo,Jörg,support\n";
const EXPECTED: [&str; 2] =
    ["name=zoe|nick=Zoë Groß|queues=sales, support", "name=jo|nick=Jörg|queues=support"];

fn read_error(file: impl AsRef<[u8]>) -> String {
    read(file.as_ref(), Kind::Agents, &Options::default()).expect_err("the file is rejected").to_string()
}

#[test]
fn every_layout_gives_the_same_rows() {
    for file in [
        PLAIN,
        "Benutzername;Anzeigename;Warteschlangen\r\nzoe;Zoë Groß;sales, support\r\njo;Jörg;support",
        "NAME\t Nick \tQueues\rzoe\tZoe\u{308} Groß\tsales;support\rjo\tJörg\tSupport\r\u{1a}",
        "sep=;\nname;nick;queues\nzoe;Zoë Groß;sales,support\njo;Jörg;support\n",
        "Name;;;\n\"Staff, as of\nMay\";;;\n;;;\n;name;nick;;queues;;\n\n;zoe;Zoë Groß;;sales support;;\n;jo;Jörg;;support",
        "name, nick, queues\n\"zoe\" , \"Zoë\u{a0}Groß\", \"sales\nsupport\"\n\u{feff}name,nick,queues\njo,Jörg,support",
        "Name|User name|Queues\nZoë Groß|zoe|sales, support\nJörg|jo|support\n\0\0\0",
    ] {
        assert_eq!(describe_rows(&sheet(Kind::Agents, file)), EXPECTED, "{file:?}");
    }
}

#[test]
fn every_detectable_encoding_gives_the_same_rows() {
    let marked = format!("\u{feff}{PLAIN}");
    for (file, name) in [
        (marked.clone().into_bytes(), "utf-8"),
        (utf16(&marked, u16::to_le_bytes), "utf-16le"),
        (utf16(&marked, u16::to_be_bytes), "utf-16be"),
        (encoding_rs::WINDOWS_1252.encode(PLAIN).0.into_owned(), "windows-1252"),
    ] {
        let sheet = sheet(Kind::Agents, file);
        assert_eq!(describe_rows(&sheet), EXPECTED, "{name}");
        assert_eq!(
            (sheet.encoding.name().as_str(), sheet.is_encoding_guessed),
            (name, name == "windows-1252")
        );
        assert_eq!(sheet.encoding_samples, ["Zoë Groß", "Jörg"]);
    }
}

#[test]
fn excels_csv_is_read_in_the_code_page_of_its_country() {
    for (name, nicks) in [
        ("windows-1252", &["Jörg"][..]),
        ("windows-1252", &["Renée"]),
        ("windows-1252", &["José Muñoz"]),
        ("windows-1252", &["Søren Åberg", "Björk"]),
        ("windows-1252", &["João Conceição"]),
        ("windows-1252", &["Niccolò", "François", "O’Neil"]),
        ("windows-1250", &["Małgorzata Wiśniewska", "Łukasz Dąbrowski"]),
        ("windows-1251", &["Иван Петров", "Мария Смирнова"]),
        ("shift_jis", &["山田 さくら", "佐藤 ひろし"]),
    ] {
        let lines: Vec<_> = (0..).zip(nicks).map(|(at, nick)| format!("a{at};{nick}\r\n")).collect();
        let text = format!("name;nick\r\n{}", lines.concat());
        let file = encoding_rs::Encoding::for_label(name.as_bytes()).unwrap().encode(&text).0;
        let expected: Vec<_> = (0..).zip(nicks).map(|(at, nick)| format!("name=a{at}|nick={nick}")).collect();
        assert_eq!(describe_rows(&sheet(Kind::Agents, file)), expected);
    }
}

#[test]
fn a_code_page_can_be_chosen() {
    let options = Options { encoding: Some(Encoding::named("macintosh").unwrap()), ..Options::default() };
    let sheet = read(b"name,nick\nx,J\x9frgen", Kind::Agents, &options).unwrap();
    assert_eq!(describe_rows(&sheet), ["name=x|nick=Jürgen"]);
    assert!(Encoding::named("klingon").unwrap_err().to_string().contains("unknown encoding `klingon`"));
}

#[test]
fn rows_in_another_encoding_than_their_file_are_reported() {
    let marked = [b"\xef\xbb\xbf", PLAIN.as_bytes(), b"x,Ren\xe9,support"].concat();
    assert_eq!(describe_rows(&sheet(Kind::Agents, marked)), [EXPECTED[0], EXPECTED[1], "WrongEncoding"]);
    let mostly_legacy = b"name,nick\na,Ren\xe9e M\xfcller\nb,J\xc3\xb6rg";
    assert_eq!(
        describe_rows(&sheet(Kind::Agents, mostly_legacy)),
        ["name=a|nick=Renée Müller", "WrongEncoding"]
    );
    assert!(read_error(utf16(PLAIN, u16::to_le_bytes)).contains("UTF-16 without a byte order mark"));
}

#[test]
fn rows_are_numbered_as_in_a_spreadsheet() {
    let file = "sep=,\r\nTitle\r\n\r\nname,text\r\na,\"one\r\ntwo\"\r\n\r\n,\r\nb,\"say \"\"hi\"\"\"\r\n";
    let sheet = sheet(Kind::Responses, file);
    assert_eq!(sheet.header_row, 3);
    assert_eq!(sheet.rows.iter().map(|row| row.number).collect::<Vec<_>>(), [4, 7]);
    assert_eq!(describe_rows(&sheet), ["name=a|text=one\ntwo", "name=b|text=say \"hi\""]);
}

#[test]
fn an_unreadable_file_is_rejected_with_its_cause() {
    assert!(read_error(b"PK\x03\x04\x14\0").contains("save it as .xlsx"));
    assert!(read_error("BEGIN:VCARD\r\n").contains("export the address book as CSV"));
    assert!(read_error(b"\xd0\xcf\x11\xe0\xa1\xb1").contains("save it as \"CSV UTF-8\""));
    assert!(read_error(b"\x89PNG\r\n\x1a\n\0\0\0\rIHDR").contains("binary data"));
    assert!(read_error(" \n\n").contains("empty"));
    assert!(read_error("name,nick\n\na,\"Ann\nb,Bob\n").starts_with("row 3 opens a quotation mark"));
    assert!(read_error(vec![b'a'; FILE_BYTES_MAX + 1]).contains("larger than 10 MiB"));
    assert!(read_error(format!("name\n{}x", ",".repeat(1_000))).contains("row 2 has more than 1000 columns"));
    assert!(read_error(format!("a\n{}", "b\n".repeat(ROWS_MAX + 1))).contains("more than 50000 rows"));
}

#[test]
fn unknown_columns_are_ignored_until_they_are_mapped() {
    let file = "Liste\nIdentifiant;Ville\n17;Lyon\n";
    let unmapped = sheet(Kind::Contacts, file);
    assert!(unmapped.mapping_error.unwrap().contains("(row 2) has no column `customer` or `email`"));
    assert_eq!((unmapped.rows.len(), unmapped.columns[1].sample.as_str()), (0, "Lyon"));
    let mapped = |columns: &[(&str, &str)]| {
        let columns =
            columns.iter().map(|(letter, field)| ((*letter).to_owned(), (*field).to_owned())).collect();
        read(file.as_bytes(), Kind::Contacts, &Options { columns, ..Options::default() })
    };
    assert_eq!(describe_rows(&mapped(&[("A", "customer")]).unwrap()), ["customer=17"]);
    let both = mapped(&[("A", "customer"), ("b", "attribute.city")]).unwrap();
    assert_eq!(describe_rows(&both), ["attribute.city=Lyon|customer=17"]);
    let twice = mapped(&[("A", "customer"), ("B", "customer")]).unwrap();
    assert!(twice.mapping_error.unwrap().contains("columns A and B are both `customer`"));
    assert!(mapped(&[("C", "email")]).unwrap_err().to_string().contains("no column `C`"));
    assert!(mapped(&[("A", "nick")]).unwrap_err().to_string().contains("unknown field `nick`"));
}

#[test]
fn rows_that_are_split_wrongly_or_are_not_data_are_invalid() {
    let file = "customer,name\n1,Lee, Ann\n2,\"Bo\" Li\n3,Cy\nTotal,3\nExported in May\n-----\n";
    let sheet = sheet(Kind::Contacts, file);
    assert_eq!(
        describe_rows(&sheet),
        ["ExtraCells", "StrayQuote", "customer=3|name=Cy", "NotData", "NotData", "NotData"]
    );
    assert_eq!(sheet.rows[0].problems[0].column.as_deref(), Some("C"));
    assert_eq!(causes(Kind::Responses, "name,text\ntotal,Your total is due.\n"), []);
}
