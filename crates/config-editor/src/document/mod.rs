//! A TOML text whose values can be changed. Only the statements that differ are rewritten.
//!
//! Printing a whole `toml_edit` document would regroup dotted keys, and a diff would then show lines that
//! nobody changed. So `toml_edit` parses only single keys and values here.

mod inline;
mod split;

use std::collections::BTreeMap;

use serde_json::{Map, Value};

use self::split::{Block, Statement, split_blocks};
use crate::schema::{SchemaNode, is_entry};
use crate::values::{child_path, pair_elements, to_toml, write_key};

/// The order in the text: the position of an original element, then the order of those added after it.
type Rank = (usize, usize);

type Path = Vec<String>;

/// The blocks of a text, indexed by path.
#[derive(Default)]
pub struct Document {
    blocks: Vec<Block>,
    trailing_comments: String,
    /// The blocks of each path. Only an array of tables has several.
    blocks_by_path: BTreeMap<Path, Vec<usize>>,
    /// The block and position of the statement for each path.
    statements: BTreeMap<Path, (usize, usize)>,
    /// The position of each section's last block.
    section_ends: BTreeMap<String, usize>,
    added_count: usize,
}

fn entries_below<'a, T>(
    map: &'a BTreeMap<Path, T>,
    prefix: &'a [String],
) -> impl Iterator<Item = (&'a Path, &'a T)> {
    map.range(prefix.to_vec()..).take_while(move |(path, _)| path.starts_with(prefix))
}

impl Document {
    /// `text` must be valid TOML.
    pub fn parse(text: &str) -> Self {
        let is_complete = text.is_empty() || text.ends_with('\n');
        let (blocks, end) = if is_complete { split_blocks(text) } else { split_blocks(&format!("{text}\n")) };
        Self { trailing_comments: end, ..Self::from_blocks(blocks) }
    }

    fn from_blocks(blocks: Vec<Block>) -> Self {
        let mut document = Self::default();
        for block in blocks {
            document.push(block);
        }
        document
    }

    fn push(&mut self, block: Block) -> usize {
        let id = self.blocks.len();
        self.blocks_by_path.entry(block.path.clone()).or_default().push(id);
        for (position, statement) in block.statements.iter().enumerate() {
            if !statement.key.is_empty() {
                self.statements.insert([&block.path[..], &statement.key[..]].concat(), (id, position));
            }
        }
        if let Some(section) = block.path.first() {
            let end = self.section_ends.entry(section.clone()).or_default();
            *end = block.rank.0.max(*end);
        }
        self.blocks.push(block);
        id
    }

    fn rank_after(&mut self, position: usize) -> Rank {
        self.added_count += 1;
        (position, self.added_count)
    }

    /// The text with all changes.
    pub fn into_text(mut self) -> String {
        self.blocks.sort_by_key(|block| block.rank);
        let mut text = String::new();
        for block in &self.blocks {
            text.push_str(if text.is_empty() && block.rank.1 > 0 { "" } else { &block.gap_above });
            block.write(&mut text);
        }
        text + &self.trailing_comments
    }

    /// The text of the tables at and below a path, if it has a header of its own.
    pub fn tables_text(&self, path: &[String]) -> Option<String> {
        self.blocks_by_path.get(path)?;
        let mut text = String::new();
        for id in self.blocks_below(path) {
            text.push_str(if text.is_empty() { "" } else { &self.blocks[id].gap_above });
            self.blocks[id].write(&mut text);
        }
        Some(text)
    }

    fn blocks_below(&self, path: &[String]) -> Vec<usize> {
        let mut ids: Vec<usize> =
            entries_below(&self.blocks_by_path, path).flat_map(|(_, ids)| ids).copied().collect();
        ids.sort_by_key(|id| self.blocks[*id].rank);
        ids
    }

    /// Replaces an entry with a text that defines only that entry. Returns false, and changes nothing, if the
    /// whole section is an inline table.
    pub fn replace_tables(&mut self, path: &[String], text: String) -> bool {
        if self.statements.contains_key(&path[..1]) {
            return false;
        }
        let first = self.blocks_below(path).first().map(|id| &mut self.blocks[*id]);
        let place = first.map(|block| (block.rank, std::mem::take(&mut block.gap_above)));
        self.remove(path);
        let (rank, gap) = place.unwrap_or_else(|| (self.rank_after(self.section_end(path)), "\n".to_owned()));
        self.push(Block { rank, gap_above: gap, path: path.to_vec(), header: text, ..Block::default() });
        true
    }

    /// Changes the value at a path from `old`, which must be what the text holds, to `new`.
    pub fn assign(&mut self, path: &[String], old: &Value, new: &Value) {
        if old == new {
            return;
        }
        if let Some(&(block, position)) = self.statements.get(path) {
            let text = &mut self.blocks[block].statements[position].value;
            let node = SchemaNode::at(path);
            *text = text.parse().map_or_else(|_| to_toml(new, node), |old| inline::rewrite(&old, new, node));
            return;
        }
        match (old, new) {
            (Value::Object(old), Value::Object(new)) => self.assign_keys(path, old, new),
            (Value::Array(old), Value::Array(new)) if !new.is_empty() && new.iter().all(Value::is_object) => {
                self.assign_items(path, old, new);
            }
            _ => {
                self.remove(path);
                self.insert(path, new);
            }
        }
    }

    fn assign_keys(&mut self, path: &[String], old: &Map<String, Value>, new: &Map<String, Value>) {
        for (key, value) in SchemaNode::at(path).ordered_keys(new) {
            match old.get(key) {
                Some(old) if old == value => {}
                Some(old) => self.assign(&child_path(path, key), old, value),
                None => self.insert(&child_path(path, key), value),
            }
        }
        for key in old.keys().filter(|key| !new.contains_key(*key)) {
            self.remove(&child_path(path, key));
        }
        // A table without a header would vanish with its last key.
        let is_named_section = path.len() == 1 && !is_entry(path);
        if new.is_empty() && !is_named_section && !self.blocks_by_path.contains_key(path) {
            self.insert(path, &Value::Object(Map::new()));
        }
    }

    /// Changes an array of tables. A table that remains keeps its comments, also at another position.
    fn assign_items(&mut self, path: &[String], old: &[Value], new: &[Value]) {
        self.assign_paired(path, old, new, pair_elements(old, new));
    }

    /// Changes the steps of a text that has only this flow. A removed step takes its own comments along, but not
    /// those that blank lines set apart from it.
    pub fn assign_steps(
        &mut self,
        path: &[String],
        old: &[Value],
        new: &[Value],
        old_indices: Vec<Option<usize>>,
    ) {
        let mut orphaned = String::new();
        for (index, id) in self.blocks_by_path.get(path).into_iter().flatten().enumerate() {
            let gap = &mut self.blocks[*id].gap_above;
            if old_indices.contains(&Some(index)) {
                // The first step has no blank line above it, and may be moved.
                let blank = if index == 0 && gap.is_empty() { "\n" } else { "" };
                gap.insert_str(0, &(std::mem::take(&mut orphaned) + blank));
            } else if gap.contains('#') {
                orphaned.extend([gap.trim_end(), "\n"]);
            }
        }
        self.trailing_comments.insert_str(0, &orphaned);
        self.assign_paired(path, old, new, old_indices);
        if let Some(&first) = self.blocks_below(path).first() {
            let gap = std::mem::take(&mut self.blocks[first].gap_above);
            self.blocks[first].header.insert_str(0, gap.trim_start());
        }
    }

    /// `old_indices` has, for each new table, the index of the old one that it continues.
    fn assign_paired(
        &mut self,
        path: &[String],
        old: &[Value],
        new: &[Value],
        old_indices: Vec<Option<usize>>,
    ) {
        let mut items: Vec<Vec<Block>> = Vec::new();
        for block in self.take_blocks(path) {
            match items.last_mut() {
                Some(item) if block.path != path => item.push(block),
                _ => items.push(vec![block]),
            }
        }
        let first = items.first().and_then(|item| item.first());
        let position = first.map_or_else(|| self.section_end(path), |block| block.rank.0);
        let empty = Value::Object(Map::new());
        for (index, value) in old_indices.into_iter().zip(new) {
            let kept = index.and_then(|index| Some((std::mem::take(items.get_mut(index)?), &old[index])));
            let (blocks, old) = kept.unwrap_or_else(|| (vec![header_block(path, true)], &empty));
            let mut item = Self { added_count: self.added_count, ..Self::from_blocks(blocks) };
            item.assign(path, old, value);
            item.blocks.sort_by_key(|block| block.rank);
            self.added_count = item.added_count;
            for block in item.blocks {
                let rank = self.rank_after(position);
                self.push(Block { rank, ..block });
            }
        }
    }

    /// Takes the blocks at and below a path out of the text, in their order.
    fn take_blocks(&mut self, path: &[String]) -> Vec<Block> {
        let take = |id: usize| {
            let block = std::mem::take(&mut self.blocks[id]);
            self.blocks[id].rank = block.rank;
            block
        };
        let ids: Vec<usize> =
            entries_below(&self.blocks_by_path, path).flat_map(|(_, ids)| ids).copied().collect();
        let mut blocks: Vec<Block> = ids.into_iter().map(take).collect();
        blocks.sort_by_key(|block| block.rank);
        for block in &blocks {
            self.blocks_by_path.remove(&block.path);
            for statement in &block.statements {
                self.statements.remove(&[&block.path[..], &statement.key[..]].concat());
            }
        }
        blocks
    }

    /// Removes a table with its comments, or a statement without the comments above it.
    fn remove(&mut self, path: &[String]) {
        for Block { rank, gap_above: gap, .. } in self.take_blocks(path) {
            if gap.contains('#') {
                self.blocks.push(Block {
                    rank,
                    gap_above: format!("{}\n", gap.trim_end()),
                    ..Block::default()
                });
            }
        }
        let found: Vec<_> =
            entries_below(&self.statements, path).map(|(path, at)| (path.clone(), *at)).collect();
        for (path, (block, position)) in found {
            self.statements.remove(&path);
            let statement = &mut self.blocks[block].statements[position];
            let lines_above = std::mem::take(&mut statement.lines_above);
            *statement = Statement { rank: statement.rank, lines_above, ..Statement::default() };
        }
    }

    /// Adds a value at a path that has none, and is not inside an inline table.
    pub fn insert(&mut self, path: &[String], value: &Value) {
        let node = SchemaNode::at(path);
        match value {
            Value::Array(steps) if is_entry(path) && !steps.is_empty() => self.assign_items(path, &[], steps),
            Value::Object(table)
                if path.len() == 1 || is_entry(path) || node.is_section() && !table.is_empty() =>
            {
                if is_entry(path) {
                    self.add_header(path, self.section_end(path));
                }
                for (key, value) in node.ordered_keys(table) {
                    self.insert(&child_path(path, key), value);
                }
            }
            _ => self.add_statement(path, to_toml(value, node)),
        }
    }

    fn section_end(&self, path: &[String]) -> usize {
        path.first().and_then(|section| self.section_ends.get(section)).copied().unwrap_or(self.blocks.len())
    }

    fn add_header(&mut self, path: &[String], after: usize) -> usize {
        let rank = self.rank_after(after);
        self.push(Block { rank, ..header_block(path, false) })
    }

    /// Writes the statement next to its closest relative: as a dotted key below the nearest header, or below a
    /// new header if other headers imply its table, which dotted keys must not extend.
    fn add_statement(&mut self, path: &[String], value: String) {
        let prefixes = || (0..path.len()).rev().map(|length| &path[..length]);
        let nearest =
            prefixes().find_map(|prefix| self.blocks_by_path.get(prefix)?.last().copied()).unwrap_or(0);
        let depth = self.blocks[nearest].path.len();
        let mut relative = (nearest, None);
        for prefix in prefixes().take_while(|prefix| prefix.len() > depth) {
            let dotted = entries_below(&self.statements, prefix).filter(|(_, (block, _))| *block == nearest);
            let last = dotted.map(|(_, (_, at))| self.blocks[nearest].statements[*at].rank.0).max();
            if last.is_some() {
                relative.1 = last;
                break;
            }
            if let Some(position) = self.blocks_below(prefix).last().map(|id| self.blocks[*id].rank.0) {
                relative.0 = self.add_header(&path[..path.len() - 1], position);
                break;
            }
        }
        let (id, after) = relative;
        let last =
            self.blocks[id].statements.iter().rev().find(|statement| !statement.before_value.is_empty());
        let indent = last.map_or("", |last| {
            &last.before_value[..last.before_value.len() - last.before_value.trim_start().len()]
        });
        let key = path[self.blocks[id].path.len()..].to_vec();
        let before_value = format!("{indent}{} = ", write_key(&key));
        let rank = self.rank_after(after.unwrap_or(usize::MAX));
        let statements = &mut self.blocks[id].statements;
        self.statements.insert(path.to_vec(), (id, statements.len()));
        statements.push(Statement {
            rank,
            key,
            before_value,
            value,
            after_value: "\n".to_owned(),
            ..Statement::default()
        });
    }
}

fn header_block(path: &[String], is_item: bool) -> Block {
    let key = write_key(path);
    let header = if is_item { format!("[[{key}]]\n") } else { format!("[{key}]\n") };
    Block { path: path.to_vec(), gap_above: "\n".to_owned(), header, ..Block::default() }
}
