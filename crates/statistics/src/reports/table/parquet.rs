//! Parquet through the column API. Rows are buffered by column and encoded one row group at a time.

use std::sync::Arc;

use jiff::civil::date;
use parquet::basic::{Compression, LogicalType, Repetition, TimeUnit, Type as Physical};
use parquet::data_type::{BoolType, ByteArray, ByteArrayType, DataType, DoubleType, Int32Type, Int64Type};
use parquet::errors::ParquetError;
use parquet::file::properties::{EnabledStatistics, WriterProperties};
use parquet::file::writer::{SerializedColumnWriter, SerializedFileWriter};
use parquet::schema::types::{Type, TypePtr};

use super::{Cell, Column, Kind, TableError};

/// Cells in a row group. This bounds the writer's buffer to about 30 MB.
const GROUP_CELLS_MAX: usize = 2_000_000;
/// Rows in a row group, for narrow tables of text.
const GROUP_ROWS_MAX: usize = 50_000;

pub(super) struct ParquetWriter {
    file: SerializedFileWriter<Vec<u8>>,
    buffers: Vec<ColumnBuffer>,
    buffered_rows: usize,
}

impl ParquetWriter {
    pub(super) fn new(columns: &[Column]) -> Result<Self, TableError> {
        let fields = columns.iter().map(schema_field).collect::<Result<_, _>>()?;
        let schema = Type::group_type_builder("schema").with_fields(fields).build()?;
        let properties = WriterProperties::builder()
            .set_compression(Compression::SNAPPY)
            .set_statistics_enabled(EnabledStatistics::Chunk)
            .build();
        let file = SerializedFileWriter::new(Vec::new(), Arc::new(schema), Arc::new(properties))?;
        Ok(Self {
            file,
            buffers: columns.iter().map(|column| ColumnBuffer::new(column.kind)).collect(),
            buffered_rows: 0,
        })
    }

    pub(super) fn push(&mut self, row: Vec<Cell>) -> Result<(), TableError> {
        for (buffer, cell) in self.buffers.iter_mut().zip(row) {
            buffer.push(cell)?;
        }
        self.buffered_rows += 1;
        if self.buffered_rows >= GROUP_ROWS_MAX || self.buffered_rows * self.buffers.len() >= GROUP_CELLS_MAX
        {
            self.write_group()?;
        }
        Ok(())
    }

    /// The file writer counts offsets itself, so removing written bytes does not disturb the footer.
    pub(super) fn take_bytes(&mut self) -> Vec<u8> {
        std::mem::take(self.file.inner_mut())
    }

    pub(super) fn finish(mut self) -> Result<Vec<u8>, TableError> {
        if self.buffered_rows > 0 {
            self.write_group()?;
        }
        Ok(self.file.into_inner()?)
    }

    fn write_group(&mut self) -> Result<(), ParquetError> {
        let mut group = self.file.next_row_group()?;
        for buffer in &mut self.buffers {
            let missing = || ParquetError::General("the schema has too few columns".to_owned());
            let mut column = group.next_column()?.ok_or_else(missing)?;
            std::mem::replace(buffer, ColumnBuffer::new(buffer.kind)).write(&mut column)?;
            column.close()?;
        }
        group.close()?;
        self.buffered_rows = 0;
        Ok(())
    }
}

fn schema_field(column: &Column) -> Result<TypePtr, ParquetError> {
    let (physical, logical) = match column.kind {
        Kind::Text => (Physical::BYTE_ARRAY, Some(LogicalType::String)),
        Kind::Integer => (Physical::INT64, None),
        Kind::Real => (Physical::DOUBLE, None),
        Kind::Boolean => (Physical::BOOLEAN, None),
        Kind::Instant => (Physical::INT64, Some(LogicalType::timestamp(true, TimeUnit::MILLIS))),
        Kind::Date => (Physical::INT32, Some(LogicalType::Date)),
        Kind::List => return list_field(&column.name),
    };
    let builder = Type::primitive_type_builder(&column.name, physical).with_repetition(Repetition::OPTIONAL);
    builder.with_logical_type(logical).build().map(Arc::new)
}

/// The standard three-level form of a list.
fn list_field(name: &str) -> Result<TypePtr, ParquetError> {
    let element = Type::primitive_type_builder("element", Physical::BYTE_ARRAY)
        .with_repetition(Repetition::REQUIRED)
        .with_logical_type(Some(LogicalType::String))
        .build()?;
    let list = Type::group_type_builder("list")
        .with_repetition(Repetition::REPEATED)
        .with_fields(vec![Arc::new(element)])
        .build()?;
    Type::group_type_builder(name)
        .with_repetition(Repetition::OPTIONAL)
        .with_logical_type(Some(LogicalType::List))
        .with_fields(vec![Arc::new(list)])
        .build()
        .map(Arc::new)
}

/// One column of a row group. Only the value list of its kind is used.
struct ColumnBuffer {
    kind: Kind,
    /// 0 for null, 1 for a value or an empty list, 2 for an element of a list.
    definition_levels: Vec<i16>,
    /// For lists: 0 starts a row, 1 continues it.
    repetition_levels: Vec<i16>,
    texts: Vec<ByteArray>,
    integers: Vec<i64>,
    reals: Vec<f64>,
    booleans: Vec<bool>,
    days: Vec<i32>,
}

impl ColumnBuffer {
    fn new(kind: Kind) -> Self {
        Self {
            kind,
            definition_levels: Vec::new(),
            repetition_levels: Vec::new(),
            texts: Vec::new(),
            integers: Vec::new(),
            reals: Vec::new(),
            booleans: Vec::new(),
            days: Vec::new(),
        }
    }

    fn push(&mut self, cell: Cell) -> Result<(), jiff::Error> {
        let (definition, entries) = match &cell {
            Cell::Null => (0, 1),
            Cell::List(names) if !names.is_empty() => (2, names.len()),
            _ => (1, 1),
        };
        match cell {
            Cell::Null => {}
            Cell::Text(text) => self.texts.push(text.into_bytes().into()),
            Cell::Integer(number) | Cell::Instant(number) => self.integers.push(number),
            Cell::Real(number) => self.reals.push(number),
            Cell::Boolean(value) => self.booleans.push(value),
            Cell::Date(day) => self.days.push(day.since(date(1970, 1, 1))?.get_days()),
            Cell::List(names) => {
                self.texts.extend(names.into_iter().map(|name| ByteArray::from(name.into_bytes())))
            }
        }
        self.definition_levels.extend(std::iter::repeat_n(definition, entries));
        if self.kind == Kind::List {
            self.repetition_levels.extend((0..entries).map(|index| i16::from(index > 0)));
        }
        Ok(())
    }

    fn write(&self, column: &mut SerializedColumnWriter<'_>) -> Result<usize, ParquetError> {
        match self.kind {
            Kind::Text | Kind::List => self.write_values::<ByteArrayType>(column, &self.texts),
            Kind::Integer | Kind::Instant => self.write_values::<Int64Type>(column, &self.integers),
            Kind::Real => self.write_values::<DoubleType>(column, &self.reals),
            Kind::Boolean => self.write_values::<BoolType>(column, &self.booleans),
            Kind::Date => self.write_values::<Int32Type>(column, &self.days),
        }
    }

    fn write_values<T: DataType>(
        &self,
        column: &mut SerializedColumnWriter<'_>,
        values: &[T::T],
    ) -> Result<usize, ParquetError> {
        let repetitions = (self.kind == Kind::List).then_some(self.repetition_levels.as_slice());
        column.typed::<T>().write_batch(values, Some(&self.definition_levels), repetitions)
    }
}
