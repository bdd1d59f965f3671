//! Tables as CSV and Parquet.

use holdfast_statistics::reports::table::csv::CsvOptions;
use holdfast_statistics::reports::table::{Cell, Column, Format, Kind, TableWriter, write_table};
use jiff::civil::date;
use parquet::file::reader::{FileReader as _, SerializedFileReader};

fn columns() -> Vec<Column> {
    let kinds = [Kind::Text, Kind::Integer, Kind::Real, Kind::Boolean, Kind::Instant, Kind::Date, Kind::List];
    kinds.map(|kind| Column::new(format!("{kind:?}").to_lowercase(), kind)).to_vec()
}

fn rows() -> Vec<Vec<Cell>> {
    let instant = Cell::Instant(1_774_746_000_120);
    let day = Cell::Date(date(2026, 3, 29));
    let tags = Cell::List(vec!["late".to_owned(), "refund".to_owned()]);
    let full =
        vec!["=1+1;Jürgen".into(), (-3_i64).into(), 0.25.into(), Cell::Boolean(true), instant, day, tags];
    let empty_list = [vec![Cell::Null; 6], vec![Cell::List(Vec::new())]].concat();
    vec![full, vec![Cell::Null; 7], empty_list]
}

fn read_parquet(file: Vec<u8>) -> SerializedFileReader<bytes::Bytes> {
    SerializedFileReader::new(bytes::Bytes::from(file)).expect("a Parquet file")
}

#[test]
fn csv_escapes_formulas_in_text_but_not_negative_numbers() {
    let file =
        write_table(columns(), rows(), Format::Csv(CsvOptions { separator: b';', has_bom: true })).unwrap();
    let expected = "\u{feff}text;integer;real;boolean;instant;date;list\n\
        \"'=1+1;Jürgen\";-3;0.25;true;2026-03-29T01:00:00.120Z;2026-03-29;late refund\n;;;;;;\n;;;;;;\n";
    assert_eq!(String::from_utf8(file).unwrap(), expected);
}

#[test]
fn parquet_keeps_types_nulls_and_lists() {
    let reader = read_parquet(write_table(columns(), rows(), Format::Parquet).unwrap());
    let read: Vec<_> = reader.get_row_iter(None).unwrap().map(|row| row.unwrap().to_string()).collect();
    assert!(
        read[0].starts_with(
            "{text: \"=1+1;Jürgen\", integer: -3, real: 0.25, boolean: true, instant: 2026-03-29 01:00:00"
        ),
        "{read:?}"
    );
    assert!(read[0].ends_with("date: 2026-03-29, list: [\"late\", \"refund\"]}"), "{read:?}");
    assert_eq!(read[1].matches("null").count(), 7);
    assert!(read[2].ends_with("date: null, list: []}"), "{read:?}");
}

#[test]
fn a_long_table_is_streamed_before_it_ends() {
    let mut writer = TableWriter::new(vec![Column::new("n", Kind::Integer)], Format::Parquet).unwrap();
    let mut file = Vec::new();
    for number in 0..50_010_i64 {
        writer.push(vec![number.into()]).unwrap();
        file.extend(writer.take_bytes().unwrap());
    }
    assert!(file.len() > 100_000, "the first row group was not released");
    file.extend(writer.finish().unwrap());
    let reader = read_parquet(file);
    assert_eq!(reader.num_row_groups(), 2);
    assert_eq!(reader.get_row_iter(None).unwrap().last().unwrap().unwrap().to_string(), "{n: 50009}");
}

#[test]
fn a_row_of_the_wrong_shape_is_rejected_whole() {
    let mut writer = TableWriter::new(columns(), Format::Parquet).unwrap();
    let narrow = writer.push(vec![Cell::Null]).unwrap_err();
    assert_eq!(narrow.to_string(), "a row has 1 cells, but the table has 7 columns");
    let mistyped = writer.push(vec!["text".into(); 7]).unwrap_err();
    assert_eq!(mistyped.to_string(), "the column `integer` expects a value of type Integer");
    assert_eq!(read_parquet(writer.finish().unwrap()).metadata().file_metadata().num_rows(), 0);
}
