//! Reads the architecture and linkage of a Linux executable from its ELF headers.

use std::path::Path;

use anyhow::Context as _;

/// The start of a 64-bit little-endian ELF file.
const MAGIC: &[u8] = b"\x7fELF\x02\x01";
/// The type of the program header that names a dynamic loader.
const PT_INTERP: u32 = 3;

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Architecture {
    Amd64,
    Arm64,
}

impl Architecture {
    pub const ALL: [Self; 2] = [Self::Amd64, Self::Arm64];
    pub const HOST: Self = if cfg!(target_arch = "aarch64") { Self::Arm64 } else { Self::Amd64 };

    pub fn name(self) -> &'static str {
        match self {
            Self::Amd64 => "amd64",
            Self::Arm64 => "arm64",
        }
    }

    pub fn rust_target(self) -> &'static str {
        match self {
            Self::Amd64 => "x86_64-unknown-linux-gnu",
            Self::Arm64 => "aarch64-unknown-linux-gnu",
        }
    }
}

/// What an executable requires of the system that runs it.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Elf {
    pub architecture: Architecture,
    pub is_static: bool,
}

impl Elf {
    pub fn read(binary: &Path) -> anyhow::Result<Self> {
        let bytes = std::fs::read(binary).with_context(|| format!("cannot read {}", binary.display()))?;
        Self::parse(&bytes)
            .with_context(|| format!("{} must be a Linux executable for x86-64 or ARM64", binary.display()))
    }

    fn parse(bytes: &[u8]) -> Option<Self> {
        let short = |offset| field(bytes, offset).map(u16::from_le_bytes).map(usize::from);
        let architecture = match (bytes.starts_with(MAGIC), short(18)?) {
            (true, 62) => Architecture::Amd64,
            (true, 183) => Architecture::Arm64,
            _ => return None,
        };
        let table = bytes.get(usize::try_from(u64::from_le_bytes(field(bytes, 32)?)).ok()?..)?;
        let entry_size = short(54)?;
        let entries = short(56)?;
        let types = (0..entries).map(|index| field(table, index * entry_size).map(u32::from_le_bytes));
        let types: Vec<u32> = types.collect::<Option<_>>()?;
        Some(Self { architecture, is_static: !types.contains(&PT_INTERP) })
    }
}

fn field<const N: usize>(bytes: &[u8], offset: usize) -> Option<[u8; N]> {
    bytes.get(offset..)?.first_chunk().copied()
}

#[cfg(test)]
mod tests {
    use super::*;

    fn executable(machine: u8, program_headers: &[u8]) -> Vec<u8> {
        let mut bytes = MAGIC.to_vec();
        bytes.resize(64, 0);
        (bytes[18], bytes[32], bytes[54], bytes[56]) = (machine, 64, 56, program_headers.len() as u8);
        for kind in program_headers {
            bytes.push(*kind);
            bytes.extend([0; 55]);
        }
        bytes
    }

    #[test]
    fn architecture_and_linkage_come_from_the_headers() {
        let elf = |architecture, is_static| Some(Elf { architecture, is_static });
        assert_eq!(Elf::parse(&executable(183, &[1, 1])), elf(Architecture::Arm64, true));
        assert_eq!(Elf::parse(&executable(62, &[6, 3, 1])), elf(Architecture::Amd64, false));
        let own = Elf::read(&std::env::current_exe().unwrap()).unwrap();
        assert_eq!(own.architecture, Architecture::HOST);
    }

    #[test]
    fn other_and_truncated_files_are_rejected() {
        assert_eq!(Elf::parse(b"#!/bin/sh\nexec holdfast \"$@\"\n"), None);
        assert_eq!(Elf::parse(&executable(243, &[1])), None);
        let whole = executable(62, &[1, 3]);
        assert!((0..124).all(|length| Elf::parse(&whole[..length]).is_none()));
    }
}
