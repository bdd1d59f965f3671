//! Holdfast's archive format for records, and the converter of Genesys transcripts.
